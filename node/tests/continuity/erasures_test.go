package continuity

import (
	"fmt"
	"net/http"
	"slices"
	"strings"

	"serasi/node/cases/datarights"
	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/revocation"
	"serasi/node/platform/feature"
)

const (
	erasedOldCopy    = "erases its old copy"
	erasedEverywhere = "checked: erased at every balai"
)

// askErasure records the request wherever she is. A balai that once had her erases its copy at once, and her care goes on.
func (w *world) askErasure(p *person) {
	b := p.responsible
	request := privacy.NewSubjectRequest{Kind: privacy.AskErase, From: "penerima manfaat", Words: "Hapus data saya"}
	b.Must(head, http.MethodPost, p.path(b, "/requests"), request, nil)
	for _, former := range w.formerBalai(p) {
		w.erase(p, former)
		w.record(p, former, erasedOldCopy)
	}
	p.wantsErasure = p.transfer == nil || w.chance(50) // or she changes her mind
	w.settle()
}

// formerBalai are those with a copy that no transfer uses.
func (w *world) formerBalai(p *person) []*balai {
	return slices.DeleteFunc(slices.Clone(w.balai), func(b *balai) bool {
		_, hasCase := p.cases[b]
		isInUse := b == p.responsible || p.transfer != nil && b == p.transfer.to
		return !hasCase || isInUse || p.isErasedAt[b]
	})
}

func (w *world) leaveToBeErased(p *person) {
	w.closeCase(p, "mengundurkan diri")
	w.replace(p)
	w.erase(p, p.responsible)
	w.settle()
}

func (w *world) erase(p *person, b *balai) {
	if file, err := b.Case(p.cases[b]); err == nil && b == p.responsible {
		w.cluster.Erased(file.Case)
	}
	b.Must(head, http.MethodPost, p.path(b, "/erasure"), privacy.NewErasure{Reason: revocation.ErasedOnRequest, Letter: "7/2026"}, nil)
	w.confirmErasure(p, b)
}

func (w *world) confirmErasure(p *person, b *balai) {
	b.SignInAgain(dpo, "read", "write", "stepup")
	w.grant(b, b.idOf(dpo), w.day+2)
	var all domain.Page[privacy.Erasure]
	b.Must(dpo, http.MethodGet, "/erasures", nil, &all)
	b.Must(dpo, http.MethodPost, "/erasures/"+all.Items[0].ID+"/confirm", nil, nil)
	p.isErasedAt[b] = true
	w.record(p, b, "erases the case")
}

// followErasure lets the other balai decide, a day or more after the responsible one has erased her.
func (w *world) followErasure(p *person) {
	if !p.isErasedAt[p.responsible] || w.outage != nil || p.isLost {
		return
	}
	for _, b := range w.formerBalai(p) {
		id, found := b.waitingNotice(p, feature.Erasure)
		if !found {
			w.breach(p, "%s has a copy, and is not asked to erase it", b.Code)
			p.isLost = true
			return
		}
		b.Must(head, http.MethodPost, "/wishes/"+id+"/decision", object{}, nil)
		w.confirmErasure(p, b)
		p.unchecked = append(p.unchecked, erasedEverywhere)
		w.settle()
	}
}

// waitingNotice returns the id of what another balai has told about p, if nobody here has decided it.
func (b *balai) waitingNotice(p *person, kind feature.SubjectNoticeKind) (id string, found bool) {
	var all domain.Page[datarights.SubjectNotice]
	b.Must(head, http.MethodGet, "/wishes", nil, &all)
	notice, found := domain.First(all.Items, func(n datarights.SubjectNotice) bool {
		return n.Case == p.cases[b] && n.Kind == kind && n.State == datarights.Waiting
	})
	return notice.ID, found
}

// checkErased demands that no page names her at a balai that has erased her.
func (w *world) checkErased(p *person) {
	for _, b := range w.running() {
		if !p.isErasedAt[b] {
			continue
		}
		w.checkOutOfCare(p, b)
		if strings.Contains(fmt.Sprintf("%+v", b.today.tasks), p.name) {
			w.breach(p, "%s has erased her, and a task names her", b.Code)
		}
	}
}

// checkGone is for somebody whose case has ended.
func (w *world) checkGone(p *person) {
	for _, b := range w.running() {
		w.checkOutOfCare(p, b)
	}
	w.checkErased(p)
	w.noteChecked(p)
}
