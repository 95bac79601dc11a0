package bench

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/demo"
	"serasi/node/client"
	"serasi/node/server/bench"
	"serasi/node/server/bench/faultproxy"
)

// A transferRun is three balai on office connections. The first leads and relays, and the third sends.
type transferRun struct {
	*Fleet
	lines *network
	line  faultproxy.Poor

	profile               string
	days, photos, photoKB int
	direct                bool
}

func (a Commands) benchTransfer() *cobra.Command {
	var in string
	var steps stepsRun
	var many manyPlan
	r := transferRun{line: faultproxy.Poor{Whole: time.Hour}} // it is never cut
	cmd := &cobra.Command{
		Use: "transfer",
		Short: a.T("pemindahan penghuni lama pergi-pulang, satu keluarga, dan satu rombongan",
			"the transfer of a long-stay resident there and back, of a family, and of a group"),
	}
	cmd.Flags().StringVar(&r.profile, "profile", "wan", a.T("lan atau wan", "lan or wan"))
	cmd.Flags().IntVar(&r.days, "days", 1100,
		a.T("lama tinggal; tiap hari satu catatan dan 12 dosis", "length of the stay; each day has a note and 12 doses"))
	cmd.Flags().IntVar(&r.photos, "photos", 150, a.T("banyaknya foto", "how many photos"))
	cmd.Flags().IntVar(&r.photoKB, "photo-kb", 2200, a.T("besar satu foto, kB", "size of a photo, kB"))
	cmd.Flags().BoolVar(&r.direct, "direct", false, a.T("pengirim tidak memakai perantara", "the sender needs no relay"))
	cmd.Flags().IntVar(&r.line.Rate, "kbit", 2000, a.T("kecepatan saluran tiap arah, kbit/s", "bandwidth of a connection each way, kbit/s"))
	cmd.Flags().DurationVar(&r.line.Delay, "delay", 20*time.Millisecond, a.T("jeda tiap arah", "delay each way"))
	cmd.Flags().IntVar(&steps.transfers, "steps", 0, a.T("hanya ukur tiga langkah dari sekian pemindahan kecil, di lima server inti",
		"only time the three steps of so many small transfers, among five voters"))
	cmd.Flags().StringVar(&steps.beside, "beside", "",
		a.T("berkas program serasi lain, untuk --steps atau --people", "file of another serasi program, for --steps or --people"))
	a.addManyFlags(cmd, &many)
	return a.benchFleet(cmd, &in, func(ctx context.Context) (_ []finding, err error) {
		r.line, err = a.checkLine(r.line)
		err = cmp.Or(err, a.checkProfile(r.profile), exit.CheckRange("--days", r.days, 1, 10_000),
			exit.CheckRange("--photos", r.photos, 1, 10_000), exit.CheckRange("--photo-kb", r.photoKB, 1, 25_000))
		if err != nil {
			return nil, err
		}
		if many.people != 0 {
			many.profile, many.beside = r.profile, steps.beside
			if cmd.Flags().Changed("kbit") || cmd.Flags().Changed("delay") {
				many.line = &r.line
			}
			return a.measureMany(ctx, in, many)
		}
		if steps.transfers != 0 || steps.beside != "" {
			steps.line, steps.profile = r.line, r.profile
			return a.measureSteps(ctx, in, steps)
		}
		if !r.direct && r.photos*r.photoKB > 1_000_000 {
			return nil, exit.Usagef("--direct", "%s", a.T("diperlukan untuk foto lebih dari 1 GB", "is needed for more than 1 GB of photos"))
		}
		return a.withSeats(ctx, in, 3, 1, "lan", func(f *Fleet) ([]finding, error) {
			r.Fleet = f
			return r.measure(ctx)
		})
	})
}

func (r *transferRun) measure(ctx context.Context) ([]finding, error) {
	nodes := r.State.Nodes
	there := Sending{from: nodes[2].Code, to: nodes[1].Code}
	err := poll.InParallel(nodes, func(n *demo.Node) error { return r.CreateAllAccounts(ctx, n) })
	if err != nil {
		return nil, err
	}
	if there.id, err = r.admitResident(ctx, nodes[2]); err != nil {
		return nil, err
	}
	sent, err := r.readFile(ctx, there.from, there.id)
	if err = errors.Join(err, r.StopAll()); err != nil { // a new process has no memory left over from the uploads
		return nil, err
	}
	nodes[2].Closed, nodes[1].NoRelay = !r.direct, true
	r.lines, err = r.layCables(r.line)
	defer r.lines.close()
	if err != nil {
		return nil, err
	}
	r.Profile, r.Production = r.profile, true
	if err := r.restartAll(ctx); err != nil {
		return nil, err
	}
	if _, err := r.RelayedMembers(ctx); err != nil {
		return nil, err
	}
	if _, err := r.Agree(ctx); err != nil {
		return nil, err
	}
	resident, err := r.thereAndBack(ctx, there, sent)
	if err != nil {
		return nil, err
	}
	others, err := r.familyAndGroup(ctx)
	return append(resident, others...), err
}

func (r *transferRun) admitResident(ctx context.Context, at *demo.Node) (string, error) {
	lead, err := r.As(at.Code, demo.Worker).Me(ctx)
	if err = errors.Join(err, r.StopAll()); err != nil {
		return "", err
	}
	cfg, err := r.Prepare(at)
	if err != nil {
		return "", err
	}
	id, err := bench.Bench{}.FillResident(ctx, cfg, r.days, lead.User, lead.Unit)
	if err != nil {
		return "", err
	}
	err = r.restartAll(ctx)
	for i := 0; i < r.photos && err == nil; i++ {
		err = r.addPhoto(ctx, at.Code, id)
	}
	return id, err
}

func (r *transferRun) thereAndBack(ctx context.Context, there Sending, sent fileContent) (all []finding, err error) {
	first, err := r.move(ctx, there, sent)
	if err != nil {
		return nil, err
	}
	bytes := float64(r.photos * r.photoKB * 1000)
	if relayed, err := r.RelayedBytes(ctx, r.State.Nodes[0].Code); err != nil || !r.direct && relayed < bytes {
		return nil, errors.Join(errors.New("the documents did not pass the relay"), err)
	}
	file := fmt.Sprintf("%d notes, %d doses and %d documents are equal", sent.notes, sent.doses, sent.documents)
	line := fmt.Sprintf("%.0f MB, %d kbit/s, %v each way", bytes/1e6, r.line.Rate/125, r.line.Delay)
	r.note(&all,
		finding{"from accepted to a readable record", first.record.Seconds(), "s", line},
		finding{"from accepted to all documents", first.documents.Seconds(), "s", file},
		finding{"that against what the bytes alone need", first.documents.Seconds() * float64(r.line.Rate) / bytes, "times", line},
		finding{"most added memory, sender", first.addedMB[0], "MB", "anonymous resident memory"},
		finding{"most added memory, destination", first.addedMB[1], "MB", "anonymous resident memory"},
	)
	back := Sending{from: there.to, to: there.from, id: first.caseThere}
	if err := r.addPhoto(ctx, back.from, back.id); err != nil {
		return nil, err
	}
	if sent, err = r.readFile(ctx, back.from, back.id); err != nil {
		return nil, err
	}
	second, err := r.move(ctx, back, sent)
	if err != nil {
		return nil, err
	}
	r.note(&all, finding{"bytes for the return with one new photo", 100 * second.bytes / first.bytes, "%", "of the way there; all traffic"})
	return all, nil
}

func (r *transferRun) addPhoto(ctx context.Context, balai, id string) error {
	in := client.AddDocumentInput{Kind: "photo", Title: "Foto kegiatan"}
	_, err := r.As(balai, demo.Worker).AddDocument(ctx, id, in, randomPicture(r.photoKB*1000))
	return err
}

// A move is what one transfer of the resident took.
type move struct {
	record, documents time.Duration
	bytes             float64   // on all connections of the destination
	addedMB           []float64 // at the sender and at the destination
	caseThere         string
}

// move records the arrival as soon as the record is there, and fails unless the destination ends with what was sent.
func (r *transferRun) move(ctx context.Context, s Sending, sent fileContent) (m move, err error) {
	addedMemory := r.watchMemory(ctx, s.from, s.to)
	defer func() { _, _ = addedMemory() }() // ends the sampling after an error
	before := r.lines.carriedAt(s.to)
	h, err := (&Load{Fleet: r.Fleet}).SendOne(ctx, s)
	if err != nil {
		return m, err
	}
	lead, err := r.As(s.to, demo.Worker).Me(ctx)
	if err != nil {
		return m, err
	}
	accepted := time.Now()
	if _, err := r.As(s.to, demo.Head).ActOnHandoff(ctx, h.ID, "accept", client.Said{Worker: lead.User}); err != nil {
		return m, err
	}
	if h, err = r.AwaitHandoff(ctx, s.to, h.ID, "the record", func(h client.Handoff) bool { return h.Case != "" }); err != nil {
		return m, err
	}
	chart, err := r.As(s.to, demo.Head).GetMedicines(ctx, h.Case, client.GetMedicinesQuery{})
	if err != nil || len(chart.List) == 0 {
		return m, errors.Join(errors.New("the medicines did not come with the record"), err)
	}
	m.record, m.caseThere = time.Since(accepted), h.Case
	if _, err := r.Act(ctx, s.to, h.ID, "receive"); err != nil {
		return m, err
	}
	if err := r.awaitDocuments(ctx, s.to, h.ID, sent.documents); err != nil {
		return m, err
	}
	m.documents = time.Since(accepted)
	if err := r.awaitDocuments(ctx, s.from, h.ID, sent.documents); err != nil {
		return m, err
	}
	m.bytes = float64(r.lines.carriedAt(s.to) - before)
	if m.addedMB, err = addedMemory(); err != nil {
		return m, err
	}
	came, err := r.readFile(ctx, s.to, h.Case)
	if err == nil && came != sent {
		err = fmt.Errorf("%s has %+v, but %+v was sent", s.to, came, sent)
	}
	return m, err
}

// awaitDocuments gives up only if no document has arrived for long.
func (r *transferRun) awaitDocuments(ctx context.Context, balai, id string, total int) error {
	arrived, since := 0, time.Now()
	for time.Since(since) < patience {
		h, err := r.As(balai, demo.Head).GetHandoff(ctx, id)
		if err != nil {
			return err
		}
		if h.Documents != nil && h.Documents.Arrived > arrived {
			arrived, since = h.Documents.Arrived, time.Now()
		}
		if arrived == total && h.Stage == "received" {
			return nil
		}
		if err := poll.Pause(ctx, 250*time.Millisecond); err != nil {
			return err
		}
	}
	return fmt.Errorf("%s still shows %d of %d documents", balai, arrived, total)
}

// fileContent is what the head can read of the resident's case at one balai.
type fileContent struct {
	notes, doses, documents int
	digest                  string // of all of them
}

func (r *transferRun) readFile(ctx context.Context, balai, id string) (c fileContent, err error) {
	head := r.As(balai, demo.Head)
	var items []string
	notes := func(cursor string) (client.Page[client.Note], error) {
		return head.ListNotes(ctx, id, client.ListNotesQuery{Cursor: cursor, Limit: new(100)})
	}
	for n, err := range client.All(notes) {
		if err != nil {
			return c, err
		}
		doses, err := dosesOn(ctx, head, id, n.At.UTC().Format(time.DateOnly)) // each day has a note, written in its evening
		if err != nil {
			return c, err
		}
		items = append(append(items, n.ID+n.Text), doses...)
		c.notes++
		c.doses += len(doses)
	}
	documents := func(cursor string) (client.Page[client.Document], error) {
		return head.ListDocuments(ctx, id, client.ListDocumentsQuery{Cursor: cursor, Limit: new(100)})
	}
	for d, err := range client.All(documents) {
		if err != nil {
			return c, err
		}
		content, err := client.ReadAll(head.GetDocument(ctx, id, d.ID))
		if err != nil {
			return c, err
		}
		items = append(items, fmt.Sprintf("%s%x", d.ID, sha256.Sum256(content)))
		c.documents++
	}
	slices.Sort(items)
	c.digest = fmt.Sprintf("%x", sha256.Sum256(fmt.Append(nil, items)))
	return c, nil
}

func dosesOn(ctx context.Context, head *client.Client, id, day string) (doses []string, err error) {
	chart, err := head.GetMedicines(ctx, id, client.GetMedicinesQuery{Day: day})
	for _, row := range chart.Rows {
		for _, slot := range row.Slots {
			for _, d := range slot.Written {
				doses = append(doses, fmt.Sprint(day, d.Time, d.What, d.Outcome, d.At.Unix()))
			}
		}
	}
	return doses, err
}
