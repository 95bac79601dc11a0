package national

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"

	"serasi/node/cluster/broadcast"
	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/office/report"
)

// A member's notice names the statement that it signed last. Whoever lacks that one compares with the
// signer or its go-between, or with anybody if the signer cannot be reached; and everybody compares with somebody at the
// start and four times a day. A comparison only fetches, in three steps:
//
//	(nothing)   a line for each month: the month and a digest of its ids
//	MONTH       the ids of that month
//	MONTH + ID  one statement
const (
	monthChars = len(firstMonth)

	compareEvery  = 1440             // looks: six hours
	lostAfter     = 4 * compareEvery // a statement of this node that nobody has brought back
	maxWait       = compareEvery / 4 // after failures
	fewToCompare  = 3                // members, after a start
	goBetweenLags = 2                // failures that a go-between is allowed while it fetches a month itself

)

var noticeRow = stored.Setting[string]{ID: "national notice"} // in Settings

// travelState belongs to Step.
type travelState struct {
	looks      int
	triedFresh bool
	routine    broadcast.Backoff
	compared   map[domain.BalaiCode]bool // since the start; all that they hold of this balai is here
	heard      []domain.BalaiCode        // at this look, without those of a release that keeps no statements
	thisLook   map[domain.BalaiCode]bool // compared for a notice, and whether all was taken
}

// Run sends and fetches statements until ctx ends.
func (s *Service) Run(ctx context.Context) { s.exchange.Run(ctx) }

// Step looks once. A member that does not answer is no error: it is asked later.
func (s *Service) Step(ctx context.Context) error { return s.exchange.Look(ctx) }

// isAlone reports whether this is a member, and no other keeps statements.
func (s *Service) isAlone() bool {
	view := s.exchange.View()
	delete(view.Notices, s.cfg.Balai)
	return view.Member && len(view.Notices) == 0
}

// compareIfDue begins a look.
func (s *Service) compareIfDue(ctx context.Context, view broadcast.View) (bool, error) {
	if !view.Member {
		return false, nil
	}
	t := &s.travel
	t.looks++
	t.heard = slices.DeleteFunc(slices.Clone(view.Heard), func(code domain.BalaiCode) bool { return view.Notices[code] == nil })
	t.thisLook = map[domain.BalaiCode]bool{}
	switch {
	case len(t.heard) == 0 || !t.routine.Due(t.looks):
	case s.compareSome(ctx, t.heard):
		t.routine.RestUntil(t.looks + compareEvery)
	default:
		t.routine.Fail(t.looks, maxWait)
	}
	return true, nil
}

// notice signs what is due, and names the last statement. It is "-" until there is one, so that the others
// know that this node can be asked.
func (s *Service) notice(ctx context.Context, view broadcast.View) (notice []byte, err error) {
	t := &s.travel
	own := rowNamedBy(s.cfg.Balai, view.Notices[s.cfg.Balai])
	if len(t.heard) > 0 && len(t.compared) >= enoughOf(t.heard) && (own == "" || t.looks > lostAfter || s.holds(own)) {
		s.informed.Store(true)
	}
	informed := s.informed.Load() || s.isAlone()
	if !informed && own != "" { // the notice from before a restore is what tells this node that it lacks something
		return nil, nil
	}
	if informed && !s.keyIsBarred() && s.unstated.Swap(false) {
		// What was signed before is stated even if signing again fails.
		signErr := s.signAgain(ctx)
		stateErr := s.stateSigned(ctx)
		err = errors.Join(signErr, stateErr)
	}
	if err != nil {
		s.unstated.Store(true)
	}
	last := "-"
	failed := s.cfg.Store.View(func(tx domain.Tx) error {
		_, err := noticeRow.Get(tx, &last)
		return err
	})
	if failed != nil {
		return nil, failed
	}
	return []byte(last), err
}

// rowNamedBy returns the row of the statement that a member's notice names, or "".
func rowNamedBy(signer domain.BalaiCode, notice []byte) string {
	month, id, named := strings.Cut(string(notice), "/")
	if !named {
		return ""
	}
	return place{report.Month(month), signer, id}.row()
}

// enoughOf is more than one where there are several: that one may be a newcomer, or be restored too.
func enoughOf(heard []domain.BalaiCode) int { return min(fewToCompare, (len(heard)+1)/2) }

// compareSome compares with one member, and after a start with enough of them.
func (s *Service) compareSome(ctx context.Context, heard []domain.BalaiCode) (whole bool) {
	for _, i := range rand.Perm(len(heard)) {
		if whole = s.compare(ctx, heard[i]); s.informed.Load() || len(s.travel.compared) >= enoughOf(heard) {
			return whole
		}
	}
	return false
}

// anyOf prefers a member that was not asked since the start: a restored node looks for what few may hold.
func (t *travelState) anyOf(codes []domain.BalaiCode) domain.BalaiCode {
	if fresh := slices.DeleteFunc(slices.Clone(codes), func(c domain.BalaiCode) bool { return t.compared[c] }); len(fresh) > 0 && !t.triedFresh {
		codes = fresh
	}
	t.triedFresh = !t.triedFresh // every second time, for those may be the ones that never answer
	return codes[rand.IntN(len(codes))]
}

// pull fetches the statement that a notice names, and all that its source has besides.
func (s *Service) pull(ctx context.Context, want broadcast.Want) (bool, error) {
	t := &s.travel
	if want.Failures == 0 && s.holds(want.Name) { // a comparison that was cut may have brought it, and not those signed before it
		return true, nil
	}
	if len(t.heard) == 0 {
		return false, nil
	}
	signer := placeOf(want.Name).signer
	from := signer
	if s.cfg.GoBetween != nil && want.Failures <= goBetweenLags {
		from = cmp.Or(s.cfg.GoBetween(signer), signer)
	}
	if !slices.Contains(t.heard, from) || from == signer && want.Failures > 0 && !want.Returned && rand.IntN(2) == 0 {
		from = t.anyOf(t.heard)
	}
	whole, compared := t.thisLook[from]
	if !compared {
		whole = s.compare(ctx, from)
		t.thisLook[from] = whole
	}
	return whole && s.holds(want.Name), nil
}

func (s *Service) holds(row string) (found bool) {
	err := s.cfg.Store.View(func(tx domain.Tx) (err error) {
		found, err = nationalMonthsTable.Get(tx, domain.NodeOwner, row, new(signedText))
		return err
	})
	return found && err == nil
}

// compare fetches what a member holds and this node lacks. It reports whether that was all taken.
func (s *Service) compare(ctx context.Context, with domain.BalaiCode) bool {
	refused, err := s.fetchAll(ctx, with)
	if err != nil || len(refused) > 0 {
		s.cfg.Log.Info("not all months of the country came", "from", with, "refused", len(refused), "err", err)
	}
	if err == nil && !slices.Contains(refused, s.cfg.Balai) {
		s.travel.compared[with] = true
	}
	return err == nil && len(refused) == 0
}

// fetchAll returns the claimed signers of the statements that it did not take.
func (s *Service) fetchAll(ctx context.Context, from domain.BalaiCode) (refused []domain.BalaiCode, err error) {
	ours, err := s.ids("")
	if err != nil {
		return nil, err
	}
	index, err := s.exchange.Fetch(ctx, from, "", 0)
	if err != nil {
		return nil, err
	}
	latest := report.MonthOf(s.cfg.Now()).Add(1)
	for line := range strings.Lines(string(index)) {
		month, digest, _ := strings.Cut(strings.TrimSpace(line), " ")
		m := report.Month(month)
		if len(m.Check()) > 0 || m < firstMonth || m > latest || digest == digestOf(ours[m]) {
			continue
		}
		theirs, err := s.exchange.Fetch(ctx, from, month, 0)
		if err != nil {
			return refused, err
		}
		for id := range strings.FieldsSeq(string(theirs)) {
			if slices.Contains(ours[m], id) || len(id) != idDigits {
				continue
			}
			text, err := s.exchange.Fetch(ctx, from, month+id, 0)
			if err != nil {
				return refused, err
			}
			signer, taken, err := s.take(ctx, m, text)
			if !taken {
				refused = append(refused, signer)
			}
			if err != nil || len(refused) > maxOfSigner {
				return refused, errors.Join(err, errUnreadable)
			}
		}
	}
	return refused, nil
}

// take keeps a statement that a member of this federation has signed, whoever brings it.
func (s *Service) take(ctx context.Context, m report.Month, text []byte) (domain.BalaiCode, bool, error) {
	var t signedText
	if len(text) > MaxStatement || json.Unmarshal(text, &t) != nil {
		return "", false, nil
	}
	st, err := t.open()
	keys := s.cfg.Members.Keys(st.Signer)
	ahead := st.At.After(s.cfg.Clock().AddDate(1, 0, 0)) // no correction could be later
	if err != nil || ahead || st.Month != m || st.Federation != s.cfg.Federation || keys.Generation(t.publicKey()) == 0 {
		return st.Signer, false, nil
	}
	t.Unvouched = st.Signer == s.cfg.Balai && !s.ownKey().Equal(t.publicKey())
	maySign := keys.MaySign(t.publicKey())
	budget := s.cfg.Budget
	if !maySign { // a stolen former key must not spend the budget of its balai
		budget = s.formerKeys
	}
	err = s.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		err := keep(tx, st, t, maySign)
		if err != nil || budget == nil || s.ownKey().Equal(t.publicKey()) {
			return err
		}
		return budget.Spend(st.Signer, peer.Cost{Rows: 1, Bytes: int64(len(text))})
	})
	if errors.Is(err, domain.TooMany) {
		return st.Signer, false, nil
	}
	return st.Signer, err == nil, err
}

// ids returns those of the statements whose rows begin so, by month.
func (s *Service) ids(prefix string) (map[report.Month][]string, error) {
	all := map[report.Month][]string{}
	err := s.cfg.Store.View(func(tx domain.Tx) error {
		return eachKept(tx, prefix, func(p place, _ func(*signedText) error) error {
			all[p.month] = append(all[p.month], p.id)
			return nil
		})
	})
	return all, err
}

// digestOf is the same at all nodes that hold the same statements, and in a file of them.
func digestOf(ids []string) string {
	s := sha256.Sum256([]byte(strings.Join(slices.Sorted(slices.Values(ids)), "")))
	return fmt.Sprintf("%x-%x-%x-%x-%x-%x", s[0:2], s[2:4], s[4:6], s[6:8], s[8:10], s[10:12])
}

// Give answers a member that compares.
func (s *Service) Give(_ context.Context, _ peer.Caller, what string) (content []byte, err error) {
	if !slices.Contains([]int{0, monthChars, monthChars + idDigits}, len(what)) {
		return nil, peer.ErrNotFound
	}
	if len(what) > monthChars {
		content, err = s.giveStatement(what[:monthChars], what[monthChars:])
		return content, err
	}
	all, err := s.ids(what)
	if what != "" {
		return []byte(strings.Join(all[report.Month(what)], "\n") + "\n"), err
	}
	for _, m := range slices.Backward(slices.Sorted(maps.Keys(all))) {
		content = fmt.Appendln(content, m, digestOf(all[m]))
	}
	return append(content, '\n'), err
}

func (s *Service) giveStatement(month, id string) ([]byte, error) {
	var t signedText
	err := s.cfg.Store.View(func(tx domain.Tx) error {
		return eachKept(tx, month+"/", func(p place, decode func(*signedText) error) error {
			if p.id != id {
				return nil
			}
			return decode(&t)
		})
	})
	if err != nil {
		return nil, err
	}
	if t.Text == "" {
		return nil, domain.NotFound.Because("this node holds no such month")
	}
	return json.Marshal(t.forOthers())
}
