package continuity

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"

	"serasi/node/domain"
	"serasi/node/office/inbox"
)

const listsRead = "the inbox and the sent referrals are read"

// checkLists reads her newest transfer in the sent referrals and in the inbox after each of her steps. They tell of
// a death while it stands, and of none that was taken back, also once the transfer has ended.
func (w *world) checkLists(p *person) {
	p.lastTransfer = cmp.Or(p.transfer, p.lastTransfer)
	x, hasNewStep := p.lastTransfer, len(p.history) > p.stepsRead
	if x == nil || !hasNewStep || w.outage != nil {
		return
	}
	isUnderWay := x == p.transfer && x.isAccepted
	for b, box := range map[*balai]string{x.from: "/sent", x.to: "/inbox"} {
		item, isListed := b.findInList(box, x.id)
		w.counts[listsRead]++
		saysDied := item.Status == "died" || slices.Contains(item.Notes, "died")
		switch {
		case !isListed && isUnderWay:
			w.breach(p, "the list of %s lacks her transfer", b.Code)
		case !isListed, item.Secret:
		case p.death == nil && saysDied:
			w.breach(p, "she lives, and the list of %s says that she has died", b.Code)
		case p.death != nil && p.death.isShared && isUnderWay && (!saysDied || item.NeedsBed):
			w.breach(p, "she has died, and the list of %s says %q", b.Code, item.Status)
		}
	}
}

func (b *balai) findInList(box string, id domain.HandoffID) (item inbox.Item, found bool) {
	for cursor := ""; ; {
		var page inbox.Items
		b.Must(head, http.MethodGet, box+"?door=balai&view=all&limit=100&cursor="+url.QueryEscape(cursor), nil, &page)
		item, found = domain.First(page.Items, func(it inbox.Item) bool { return it.ID == string(id) })
		cursor = page.Next
		if found || cursor == "" {
			return item, found
		}
	}
}
