package national

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/table"
	"serasi/node/loop"
	"serasi/node/peer"
	"serasi/node/report"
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
	fewToCompare  = 3                // members, after a start
	goBetweenLags = 2                // looks that a go-between is given to fetch a month itself
	patience      = time.Minute      // for one answer

	noticeRow = "national notice" // in Settings
)

// travelState belongs to Step.
type travelState struct {
	looks      int
	triedFresh bool
	routine    attempts
	compared   map[casework.BalaiCode]bool // since the start; all that they hold of this balai is here
	asked      map[string]*attempts        // by signer and notice
	thisLook   map[casework.BalaiCode]bool // compared for a notice, and whether all was taken
}

// attempts wait twice as long after each failure.
type attempts struct {
	next, wait int  // in looks
	away       bool // the signer was, at the last look
}

func (a *attempts) note(now int, succeeded bool) {
	if succeeded {
		a.wait, a.next = 0, now+compareEvery
		return
	}
	a.wait = min(max(1, 2*a.wait), compareEvery/4)
	a.next = now + a.wait
}

func (s *Service) ring() { loop.Ring(s.wake) }

// Run sends and fetches statements until ctx ends.
func (s *Service) Run(ctx context.Context) {
	for range loop.Every(ctx, s.cfg.Poll, s.wake) {
		if err := s.Step(ctx); err != nil && ctx.Err() == nil {
			s.cfg.Log.Error("the month did not leave for the other balai; it is tried again", "err", err)
		}
	}
}

// Step looks once. A member that does not answer is no error: it is asked later.
func (s *Service) Step(ctx context.Context) error {
	notices, heard, err := s.cfg.Members.StatedMonths()
	if err != nil {
		return nil // no member yet
	}
	heard = slices.DeleteFunc(heard, func(code casework.BalaiCode) bool { return notices[code] == nil })
	s.fetch(ctx, notices, heard)
	informed := s.informed.Load() || s.isAlone()
	if informed && s.unstated.Swap(false) {
		if err = s.stateSigned(ctx); err != nil {
			s.unstated.Store(true)
		}
	}
	// The notice from before a restore is what tells this node that it lacks something.
	if _, named := placeIn(s.cfg.Balai, notices); (informed || !named) && s.untold.Swap(false) {
		if failed := s.tellNotice(notices[s.cfg.Balai]); failed != nil {
			s.untold.Store(true)
			err = errors.Join(err, failed)
		}
	}
	return err
}

// isAlone reports whether this is a member, and no other keeps statements.
func (s *Service) isAlone() bool {
	notices, _, err := s.cfg.Members.StatedMonths()
	delete(notices, s.cfg.Balai)
	return err == nil && len(notices) == 0
}

// tellNotice says "-" until this node has signed something, so that the others know that it can be asked.
func (s *Service) tellNotice(told []byte) error {
	last := "-"
	err := s.cfg.Store.View(func(tx casework.Tx) error {
		_, err := tx.Get(table.Settings, casework.NodeOwner, noticeRow, &last)
		return err
	})
	if err != nil || last == string(told) {
		return err
	}
	return s.cfg.Members.StateMonths([]byte(last))
}

func (s *Service) fetch(ctx context.Context, notices map[casework.BalaiCode][]byte, heard []casework.BalaiCode) {
	t := &s.travel
	if t.looks++; len(heard) == 0 {
		return
	}
	if t.looks >= t.routine.next {
		t.routine.note(t.looks, s.compareSome(ctx, heard))
	}
	asked := map[string]*attempts{}
	t.thisLook = map[casework.BalaiCode]bool{}
	for signer := range notices {
		if at, named := placeIn(signer, notices); named {
			asked[at.row()] = cmp.Or(t.asked[at.row()], &attempts{})
			s.follow(ctx, at, asked[at.row()], heard)
		}
	}
	t.asked = asked
	if own, named := placeIn(s.cfg.Balai, notices); len(t.compared) >= enoughOf(heard) && (!named || t.looks > lostAfter || s.holds(own.row())) {
		s.informed.Store(true)
	}
}

// placeIn returns the statement that the notice of a member names, if it does.
func placeIn(signer casework.BalaiCode, notices map[casework.BalaiCode][]byte) (at place, named bool) {
	month, id, named := strings.Cut(string(notices[signer]), "/")
	return place{Month(month), signer, id}, named
}

// enoughOf is more than one where there are several: that one may be a newcomer, or be restored too.
func enoughOf(heard []casework.BalaiCode) int { return min(fewToCompare, (len(heard)+1)/2) }

// compareSome compares with one member, and after a start with enough of them.
func (s *Service) compareSome(ctx context.Context, heard []casework.BalaiCode) (whole bool) {
	for _, i := range rand.Perm(len(heard)) {
		if whole = s.compare(ctx, heard[i]); s.informed.Load() || len(s.travel.compared) >= enoughOf(heard) {
			return whole
		}
	}
	return false
}

// anyOf prefers a member that was not asked since the start: a restored node looks for what few may hold.
func (t *travelState) anyOf(codes []casework.BalaiCode) casework.BalaiCode {
	if fresh := slices.DeleteFunc(slices.Clone(codes), func(c casework.BalaiCode) bool { return t.compared[c] }); len(fresh) > 0 && !t.triedFresh {
		codes = fresh
	}
	t.triedFresh = !t.triedFresh // every second time, for those may be the ones that never answer
	return codes[rand.IntN(len(codes))]
}

// follow fetches the statement that a notice names, if that is due.
func (s *Service) follow(ctx context.Context, at place, a *attempts, heard []casework.BalaiCode) {
	there, failed := slices.Contains(heard, at.signer), a.wait > 0
	back := there && a.away && failed
	if a.away = !there; s.travel.looks < a.next && !back {
		return
	}
	if !failed && s.holds(at.row()) { // a comparison that was cut may have brought it, and not those signed before it
		a.note(s.travel.looks, true)
		return
	}
	from := at.signer
	if s.cfg.GoBetween != nil && a.wait <= goBetweenLags {
		from = cmp.Or(s.cfg.GoBetween(at.signer), from)
	}
	if !slices.Contains(heard, from) || from == at.signer && failed && !back && rand.IntN(2) == 0 {
		from = s.travel.anyOf(heard)
	}
	whole, compared := s.travel.thisLook[from]
	if !compared {
		whole = s.compare(ctx, from)
		s.travel.thisLook[from] = whole
	}
	a.note(s.travel.looks, whole && s.holds(at.row()))
}

func (s *Service) holds(row string) (found bool) {
	err := s.cfg.Store.View(func(tx casework.Tx) (err error) {
		found, err = tx.Get(table.NationalMonths, casework.NodeOwner, row, new(signedText))
		return err
	})
	return found && err == nil
}

// compare fetches what a member holds and this node lacks. It reports whether that was all taken.
func (s *Service) compare(ctx context.Context, with casework.BalaiCode) bool {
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
func (s *Service) fetchAll(ctx context.Context, from casework.BalaiCode) (refused []casework.BalaiCode, err error) {
	ours, err := s.ids("")
	if err != nil {
		return nil, err
	}
	index, err := s.ask(ctx, from, "")
	if err != nil {
		return nil, err
	}
	latest := report.MonthOf(s.cfg.Now()).Add(1)
	for line := range strings.Lines(string(index)) {
		month, digest, _ := strings.Cut(strings.TrimSpace(line), " ")
		m := Month(month)
		if len(m.Check()) > 0 || m < firstMonth || m > latest || digest == digestOf(ours[m]) {
			continue
		}
		theirs, err := s.ask(ctx, from, month)
		if err != nil {
			return refused, err
		}
		for id := range strings.FieldsSeq(string(theirs)) {
			if slices.Contains(ours[m], id) || len(id) != idDigits {
				continue
			}
			text, err := s.ask(ctx, from, month+id)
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
func (s *Service) take(ctx context.Context, m Month, text []byte) (signer casework.BalaiCode, taken bool, err error) {
	var t signedText
	if len(text) > MaxStatement || json.Unmarshal(text, &t) != nil {
		return "", false, nil
	}
	st, err := t.open()
	isKey := func(key ed25519.PublicKey) bool { return hex.EncodeToString(key) == t.Key }
	ahead := st.At.After(s.cfg.Clock().AddDate(1, 0, 0)) // no correction could be later
	if err != nil || ahead || st.Month != m || st.Federation != s.cfg.Federation || !slices.ContainsFunc(s.cfg.Members.SigningKeys(st.Signer), isKey) {
		return st.Signer, false, nil
	}
	err = s.cfg.Store.Update(ctx, func(tx casework.Tx) error { return keep(tx, st, t) })
	if errors.Is(err, casework.TooMany) {
		return st.Signer, false, nil
	}
	return st.Signer, err == nil, err
}

func (s *Service) ask(ctx context.Context, from casework.BalaiCode, what string) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	return s.cfg.Members.Fetch(ctx, from, peer.Months, what, 0)
}

// ids returns those of the statements whose rows begin so, by month.
func (s *Service) ids(prefix string) (map[Month][]string, error) {
	all := map[Month][]string{}
	err := s.cfg.Store.View(func(tx casework.Tx) error {
		return eachKept(tx, prefix, func(p place, _ func(any) error) error {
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
		return []byte(strings.Join(all[Month(what)], "\n") + "\n"), err
	}
	for _, m := range slices.Backward(slices.Sorted(maps.Keys(all))) {
		content = fmt.Appendln(content, m, digestOf(all[m]))
	}
	return append(content, '\n'), err
}

func (s *Service) giveStatement(month, id string) ([]byte, error) {
	var t signedText
	err := s.cfg.Store.View(func(tx casework.Tx) error {
		return eachKept(tx, month+"/", func(p place, decode func(any) error) error {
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
		return nil, casework.NotFound.Because("this node holds no such month")
	}
	return json.Marshal(t)
}
