package demo

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/node/client"
)

// story is one of the three, told in steps. A step that was done is not done
// again, and each write of a step has a key of its own, so that a demo which
// was stopped anywhere goes on where it was.
type story struct {
	id, en string
	steps  []func(*stage)
}

var stories = []story{
	{"Cerita 1: anak dengan disabilitas, Antasena (MGL) ke Soeharso (SRK)", "Story 1: a child with a disability, Antasena (MGL) to Soeharso (SRK)", story1},
	{"Cerita 2: lanjut usia, Pangudi Luhur (BKS) ke Gau Mabaji (GWA)", "Story 2: an older person, Pangudi Luhur (BKS) to Gau Mabaji (GWA)", story2},
	{"Cerita 3: sepuluh laki-laki tanpa identitas, BKS ke Satria (BTR)", "Story 3: ten unknown men, BKS to Satria (BTR)", story3},
}

// stage is where a step of a story is played. Its first error stays and makes
// the rest of the step do nothing.
type stage struct {
	*Cluster
	ctx    context.Context // ends with the first error
	cancel context.CancelFunc
	r      *round // a copy, which becomes the round when the step is done
	seq    int    // writes of this step
	quiet  bool   // the story is not told, and no node is stopped for it
	err    error
}

// play tells a story, from where it was left; one that is done only if again.
// Several may be played at once if at most one is told.
func (d *Cluster) play(ctx context.Context, n int, again, quiet bool) error {
	r := d.roundOf(n, again)
	if r == nil {
		if !quiet {
			d.narrate("%s: %s", d.title(n), d.T("sudah dimainkan; pakai --again untuk mengulang", "played already; --again plays it anew"))
		}
		return nil
	}
	if !quiet {
		d.narrate("")
		d.narrate("%s", d.Paint(terminal.Bold, d.title(n)))
	}
	for steps := stories[n-1].steps; r.Step < len(steps); {
		s := &stage{Cluster: d, r: r.copy(), quiet: quiet}
		s.ctx, s.cancel = context.WithCancel(ctx)
		steps[r.Step](s)
		s.cancel()
		if s.err != nil {
			return fmt.Errorf(d.T("cerita %d, langkah %d: %w", "story %d, step %d: %w"), n, r.Step+1, s.err)
		}
		s.r.Step++
		s.r.Done = s.r.Step == len(steps)
		if err := d.saveRound(r, s.r); err != nil {
			return err
		}
	}
	return nil
}

// roundOf is the round in which a story is under way, or a new one; nil if the
// story is done and not to be played again.
func (d *Cluster) roundOf(n int, again bool) *round {
	d.stateMu.Lock()
	defer d.stateMu.Unlock()
	var r *round
	for _, x := range d.State.Rounds {
		if x.Story == n {
			r = x
		}
	}
	if r != nil && !r.Done {
		return r
	}
	if r != nil && !again {
		return nil
	}
	r = &round{
		Story: n, Began: d.now().Truncate(time.Second), Cases: map[string]string{}, Handles: map[string]string{},
		Handoffs: map[string]string{}, Owners: map[string]string{},
	}
	d.State.Rounds = append(d.State.Rounds, r)
	return r
}

// saveRound makes a round what a step has made of it, and keeps it.
func (d *Cluster) saveRound(r, now *round) error {
	d.stateMu.Lock()
	defer d.stateMu.Unlock()
	*r = *now
	return d.save()
}

func (r *round) copy() *round {
	c := *r
	for _, m := range []*map[string]string{&c.Cases, &c.Handles, &c.Handoffs, &c.Owners} {
		*m = maps.Clone(*m)
	}
	return &c
}

func (d *Cluster) title(n int) string { return d.T(stories[n-1].id, stories[n-1].en) }

// fail ends the step, unless err is nil.
func (s *stage) fail(err error) {
	if s.err == nil && err != nil {
		s.err = err
		s.cancel()
	}
}

// must is fail for a call whose answer the story does not need.
func (s *stage) must(_ any, err error) { s.fail(err) }

// writer returns the client for the next write of this step.
func (s *stage) writer(balai, role string) *client.Client {
	s.seq++
	key := fmt.Sprintf("demo-%s-%d-%d-%d-%d", s.State.ID, s.r.Story, s.r.Began.Unix(), s.r.Step, s.seq)
	return s.As(balai, role).WithKey(key)
}

// person finds somebody of the test data.
func (s *stage) person(key string) (p invented) {
	all, err := people()
	s.fail(err)
	for _, p := range all {
		if p.Key == key {
			return p.upTo(s.r.Began.Add(-time.Hour))
		}
	}
	s.fail(errors.New("nobody is called " + key))
	return p
}

// begin gives the story the case of a person: the one that was loaded, unless an
// earlier round has used it.
func (s *stage) begin(balai, key string) {
	used := s.used(key)
	id := s.State.Cases[key]
	if used || id == "" {
		p := s.person(key)
		o, err := s.register(s.ctx, s.As(balai, Worker), p, p.intake("", ""), fmt.Sprintf("round-%d-%s", s.r.Began.Unix(), key))
		s.fail(err)
		id = o.Case.ID
	}
	o, err := s.As(balai, Worker).GetCase(s.ctx, id)
	s.fail(err)
	s.r.Cases[key], s.r.Handles[key] = id, o.Case.Handle
}

// used reports whether an earlier round had the case of a person.
func (s *stage) used(key string) bool {
	s.stateMu.Lock()
	defer s.stateMu.Unlock()
	return slices.ContainsFunc(s.State.Rounds, func(x *round) bool {
		return !(x.Story == s.r.Story && x.Began.Equal(s.r.Began)) && x.Cases[key] != ""
	})
}

// handoff reads a handoff as one balai sees it.
func (s *stage) handoff(balai, name string) client.Handoff {
	h, err := s.As(balai, Head).GetHandoff(s.ctx, s.r.Handoffs[name])
	s.fail(err)
	return h
}

// await waits until a handoff is, at one balai, as the story needs it.
func (s *stage) await(balai, name, what string, yes func(client.Handoff) bool) (h client.Handoff) {
	s.fail(s.until(s.ctx, balai+": "+what, func() (bool, error) {
		now, err := s.As(balai, Head).GetHandoff(s.ctx, s.r.Handoffs[name])
		if client.IsStatus(err, http.StatusNotFound) {
			return false, nil // it has not come yet
		}
		h = now
		return err == nil && yes(now), err
	}))
	return h
}

// reaches waits until a handoff stands at a stage at one balai.
func (s *stage) reaches(balai, name, stage string) client.Handoff {
	return s.await(balai, name, stage, func(h client.Handoff) bool { return h.Stage == stage && h.Pending == "" })
}

// act takes a step of a handoff.
func (s *stage) act(balai, role, name, act string, said client.Said) {
	s.must(s.writer(balai, role).ActOnHandoff(s.ctx, s.r.Handoffs[name], act, said))
}

func packetIsHere(h client.Handoff) bool { return h.Packet == "here" && h.Case != "" }

func (s *stage) note(balai, id string, in client.NoteInput) {
	s.must(s.writer(balai, Worker).AddNote(s.ctx, id, in))
}

func (s *stage) claim(balai, id string, claims ...client.ClaimInput) {
	s.must(s.writer(balai, Worker).AddClaims(s.ctx, id, client.AddClaimsInput{Claims: claims}))
}

// consent records the consents of one scope that a person gave.
func (s *stage) consent(balai, key, scope string) {
	for _, c := range s.person(key).Consents {
		if c.Scope == scope {
			s.must(s.writer(balai, Worker).AddConsent(s.ctx, s.r.Cases[key], c))
		}
	}
}

// assess fills in the comprehensive assessment section by section, as its pages
// do; the team signs, and the social worker last.
func (s *stage) assess(balai, key, id string) {
	var all map[string]struct {
		Form     string
		Sections map[string]map[string][]string
		Team     []client.SignSheetInput
	}
	s.fail(readTestdata("people/assessments.json", &all))
	sheet, err := s.writer(balai, Worker).BeginSheet(s.ctx, id, client.BeginSheetInput{Form: all[key].Form})
	s.fail(err)
	for _, section := range slices.Sorted(maps.Keys(all[key].Sections)) {
		in := client.SaveSectionInput{Values: all[key].Sections[section]}
		s.must(s.writer(balai, Worker).SaveSection(s.ctx, id, sheet.ID, section, 0, in))
	}
	for _, member := range append(all[key].Team, client.SignSheetInput{Profession: Worker}) {
		s.must(s.writer(balai, Worker).SignSheet(s.ctx, id, sheet.ID, member))
	}
}

// offer offers to transfer a case, and keeps the handoff under name.
func (s *stage) offer(balai, id, name string, terms client.Terms) {
	h, err := s.writer(balai, Head).OfferTransfer(s.ctx, id, terms)
	if client.IsStatus(err, http.StatusConflict) { // the addenda of its last journey came while it was packed
		h, err = s.writer(balai, Head).OfferTransfer(s.ctx, id, terms)
	}
	s.fail(err)
	s.r.Handoffs[name] = h.ID
}

// assign gives a case to the social worker of a balai.
func (s *stage) assign(balai, id string) {
	o, err := s.As(balai, Head).GetCase(s.ctx, id)
	s.fail(err)
	in := client.AssignCaseInput{Lead: new(s.Node(balai).Users[Worker]), Unit: new("rehabilitasi")}
	s.must(s.writer(balai, Head).AssignCase(s.ctx, id, o.Case.Version, in))
}

// say prints a scene, unless the step has failed.
func (s *stage) say(balai, role, id, en string, args ...any) {
	if s.err == nil && !s.quiet {
		s.scene(balai, role, s.T(id, en), args...)
	}
}

// showTicks prints how far the sender sees its offer.
func (s *stage) showTicks(h client.Handoff) {
	if s.err != nil || s.quiet {
		return
	}
	var parts []string
	for _, t := range []struct {
		at   time.Time
		word string
	}{
		{h.Ticks.Queued, s.T("antre", "queued")}, {h.Ticks.Delivered, s.T("sampai", "delivered")},
		{h.Ticks.Read, s.T("dibaca", "read")}, {h.Ticks.Answered, s.T("dijawab", "answered")},
	} {
		parts = append(parts, format.Either(t.at.IsZero(), "· "+t.word, s.Paint(terminal.Green, "✓ "+t.word)))
	}
	s.narrate("      %s %s", s.Paint(terminal.Dim, h.From+":"), strings.Join(parts, "  "))
}

// record is a handover record (BAST) of this round.
func (s *stage) record(zone, place, handedBy, receivedBy, condition, belongings, notes string) client.Said {
	at := s.r.Began.In(map[string]*time.Location{
		"WIB":  time.FixedZone("WIB", 7*3600),
		"WITA": time.FixedZone("WITA", 8*3600),
	}[zone])
	return client.Said{Form: map[string]string{
		"time":       at.Format("02/01/2006 15.04 MST"),
		"place":      place,
		"handedBy":   handedBy,
		"receivedBy": receivedBy,
		"condition":  condition,
		"belongings": belongings,
		"documents":  "berkas kasus lengkap",
		"notes":      notes,
	}}
}
