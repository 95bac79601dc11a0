package demo

import (
	"context"
	"fmt"
	"math"
	"slices"
	"time"

	"serasi/cmd/serasi/internal/cli"
	"serasi/node/client"
	"serasi/testdata"
)

// invented is one person of the test data.
type invented struct {
	Key       string                `json:"key"`
	Balai     string                `json:"balai"`
	Unborn    bool                  `json:"unborn"`
	Mother    string                `json:"mother"` // key
	Claims    []client.ClaimInput   `json:"claims"`
	Case      client.IntakeInput    `json:"case"`
	Notes     []client.NoteInput    `json:"notes"`
	Consents  []client.ConsentInput `json:"consents"`
	Documents []struct {
		Kind  string    `json:"kind"`
		Title string    `json:"title"`
		At    time.Time `json:"at"`
		Text  string    `json:"text"`
		File  string    `json:"file"` // in the test data, instead of Text
	} `json:"documents"`
}

// child1 is the person of the first story, whom the story itself registers.
const child1 = "mgl-rizal"

// people reads the invented people.
func people() (all []invented, err error) {
	err = readTestdata("people/people.json", &all)
	for _, p := range all {
		for i := range p.Notes {
			p.Notes[i].Confidential = false // the demo hides no note from its visitors
		}
	}
	return all, err
}

// upTo is p with all dates moved by whole days, so that the last thing was
// written within a day before now.
func (p invented) upTo(now time.Time) invented {
	p.Notes, p.Consents, p.Documents = slices.Clone(p.Notes), slices.Clone(p.Consents), slices.Clone(p.Documents)
	var last time.Time
	for _, t := range p.times() {
		if t.After(last) {
			last = *t
		}
	}
	days := int(math.Floor(now.Sub(last).Hours() / 24))
	for _, t := range p.times() {
		*t = t.AddDate(0, 0, days)
	}
	return p
}

// times are all dates of p, in place.
func (p *invented) times() (all []*time.Time) {
	for i := range p.Notes {
		all = append(all, &p.Notes[i].At)
	}
	for i := range p.Consents {
		all = append(all, &p.Consents[i].At)
	}
	for i := range p.Documents {
		all = append(all, &p.Documents[i].At)
	}
	return all
}

// came is when the person came: when the first thing was written.
func (p *invented) came() time.Time {
	var first time.Time
	for _, t := range p.times() {
		if first.IsZero() || t.Before(first) {
			first = *t
		}
	}
	return first
}

// intake is the body that opens the case.
func (p *invented) intake(motherCase, lead string) client.IntakeInput {
	in := p.Case
	in.Claims, in.Unborn, in.Mother, in.Lead, in.At = p.Claims, p.Unborn, motherCase, lead, p.came()
	return in
}

// furnish says what a balai can do, and gives it houses and partners.
func (d *Cluster) furnish(ctx context.Context, n *Node) error {
	if err := d.askForTestMessage(ctx, n); err != nil {
		return fmt.Errorf("%s: ask for a test message: %w", n.Code, err)
	}
	rule := client.FieldRule{Allowed: true, Contact: "petugas piket", Phone: "0800 0000 0100"}
	if _, err := d.As(n.Code, Head).SetFieldRule(ctx, rule); err != nil {
		return fmt.Errorf("%s: allow field work: %w", n.Code, err)
	}
	s, _, err := d.newDiaryPlayer(ctx)
	if err != nil {
		return err
	}
	if n != d.State.Nodes[0] {
		if err := s.setUp(n); err != nil {
			return fmt.Errorf("furnish %s: %w", n.Code, err)
		}
	}
	own, err := s.office(n.Code)
	if err != nil {
		return err
	}
	own.Profile.Code, own.Profile.Name = n.Code, n.Name
	named, err := d.As(n.Code, Head).OwnProfile(ctx)
	if err != nil {
		return err
	}
	_, err = d.As(n.Code, Head).SetOwnProfile(ctx, named.Version, own.Profile)
	return err
}

// nameBalai comes before the first balai's past, whose letters and national totals need its name.
func (d *Cluster) nameBalai(ctx context.Context, n *Node) error {
	_, err := d.As(n.Code, Head).IdentifyBalai(ctx, client.BalaiIdentity{Name: n.Name})
	return err
}

// loadAt registers the people of one balai, those with a mother after the rest,
// by its social worker. The child of the first story comes later.
func (d *Cluster) loadAt(ctx context.Context, n *Node, all []invented) error {
	c := d.Session(n.Code, Worker)
	here := map[string]string{}
	for _, late := range []bool{false, true} {
		for _, p := range all {
			if p.Balai != n.Code || p.Key == child1 || (p.Mother != "") != late {
				continue
			}
			p = p.upTo(time.Now().Add(-time.Hour))
			o, err := d.register(ctx, c, p, p.intake(here[p.Mother], ""), "load-"+p.Key)
			if err == nil {
				err = d.underWay(ctx, c, p, o.Case)
			}
			if err != nil {
				return fmt.Errorf("%s: %w", p.Key, err)
			}
			here[p.Key] = o.Case.ID
			d.stateMu.Lock()
			d.State.Cases[p.Key] = o.Case.ID
			d.stateMu.Unlock()
		}
	}
	return nil
}

// underWay takes a case that began days ago and has its agreement into the
// assessment: no real case stays at intake for weeks.
func (d *Cluster) underWay(ctx context.Context, c *client.Client, p invented, now client.Case) error {
	agreed := slices.ContainsFunc(p.Consents, func(x client.ConsentInput) bool { return x.Scope == "processing" })
	if !agreed || time.Since(p.came()) < 48*time.Hour {
		return nil
	}
	for stage := 2; stage <= 3; stage++ {
		in := client.MoveStageInput{Stage: stage, Why: "Asesmen cepat ada di berkas kertas."}
		if err := moveStage(ctx, c, now.ID, in); err != nil {
			return err
		}
	}
	return nil
}

// register opens a case and writes all that is known about the person. Each
// write has a key, so that a second try doubles nothing.
func (d *Cluster) register(ctx context.Context, c *client.Client, p invented, intake client.IntakeInput, key string) (client.Opened, error) {
	writes := 0
	next := func() *client.Client {
		writes++
		return c.WithKey(fmt.Sprintf("demo-%s-%s-%d", d.State.ID, key, writes))
	}
	o, err := next().OpenCase(ctx, intake)
	for i := 0; err == nil && i < len(p.Consents); i++ {
		_, err = next().AddConsent(ctx, o.Case.ID, p.Consents[i])
	}
	for i := 0; err == nil && i < len(p.Notes); i++ {
		_, err = next().AddNote(ctx, o.Case.ID, p.Notes[i])
	}
	for i := 0; err == nil && i < len(p.Documents); i++ {
		in := client.AddDocumentInput{Kind: p.Documents[i].Kind, Title: p.Documents[i].Title}
		name, content := "isi.txt", []byte(p.Documents[i].Text)
		if p.Documents[i].File != "" {
			name = p.Documents[i].File
			if content, err = testdata.Files.ReadFile(name); err != nil {
				return o, err
			}
		}
		_, err = next().AddDocument(ctx, o.Case.ID, in, cli.DocumentFile(name, content))
	}
	return o, err
}

func moveStage(ctx context.Context, c *client.Client, id string, in client.MoveStageInput) error {
	o, err := c.GetCase(ctx, id)
	if err == nil {
		_, err = c.MoveStage(ctx, id, o.Case.Version, in)
	}
	return err
}
