package main

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"serasi/node/client"
)

func (a *app) handoffVerb() *cobra.Command {
	cmd := a.group("handoff", a.t("Serah terima dan rujukan antarbalai", "Handoffs between balai"),
		a.handoffOffer(), a.handoffList(), a.handoffShow(), a.handoffRead())
	for _, act := range acts {
		cmd.AddCommand(a.handoffAct(act))
	}
	cmd.AddCommand(a.handoffReceive(), a.handoffNote())
	return cmd
}

// handoffID finds a handoff by its id or the first digits of it.
func (a *app) handoffID(ctx context.Context, c *client.Client, ref string) (string, error) {
	if isID(ref) {
		return ref, nil
	}
	if err := a.checkIDPrefix("HANDOFF", ref); err != nil {
		return "", err
	}
	var found []string
	for h, err := range client.All(func(cursor string) (client.Page[client.Handoff], error) {
		return c.ListHandoffs(ctx, client.ListHandoffsQuery{Cursor: cursor, Limit: new(100)})
	}) {
		if err != nil {
			return "", err
		}
		if strings.HasPrefix(h.ID, ref) {
			found = append(found, h.ID)
		}
	}
	if len(found) != 1 {
		return "", failedf(a.t("%d serah terima berawalan %s", "%d handoffs begin with %s"), len(found), ref)
	}
	return found[0], nil
}

func (a *app) handoffList() *cobra.Command {
	var q client.ListHandoffsQuery
	var within int
	cmd := &cobra.Command{
		Use: "list", Short: a.t("Daftar serah terima", "List the handoffs"), Args: cobra.NoArgs,
		RunE: a.asUser(func(ctx context.Context, c *client.Client, _ []string) (err error) {
			if q.Case != "" {
				if q.Case, err = a.caseID(ctx, c, q.Case); err != nil {
					return err
				}
			}
			q.Balai, q.Within = strings.ToUpper(q.Balai), yesNo(within != 0, number(within), "")
			p, err := c.ListHandoffs(ctx, q)
			if err != nil {
				return err
			}
			var rows [][]string
			for _, h := range p.Items {
				rows = append(rows, []string{
					prefix(h.ID, 8), a.kind(h), h.From + " > " + h.To, a.stageOf(h), ticks(h), when(h.Deadline),
				})
			}
			columns := a.columns("ID|JENIS|DARI > KE|TAHAP|CENTANG|TENGGAT", "ID|KIND|FROM > TO|STAGE|TICKS|DEADLINE")
			return a.showPage(p, p.Next, columns, rows)
		}),
	}
	f := cmd.Flags()
	f.StringVar(&q.Box, "box", "", a.t("in (masuk) atau out (keluar)", "in or out"))
	f.StringVar(&q.State, "state", "", a.t("open, ended, ours (langkah berikutnya di sini), theirs, planned, arrived, unreconciled, atau nama tahap",
		"open, ended, ours (the next step is here), theirs, planned, arrived, unreconciled, or the name of a stage"))
	f.StringVar(&q.Balai, "balai", "", a.t("kode balai di ujung lain", "code of the balai at the other end"))
	f.StringVar(&q.Case, "case", "", a.t("nomor atau id kasus di sini", "number or id of a case here"))
	f.StringVar(&q.Group, "group", "", a.t("id rujukan kolektif", "id of a collective handoff"))
	f.StringVar(&q.Staff, "staff", "", a.t("id akun yang menanganinya", "id of the account that sees to it"))
	f.BoolVar(&q.Late, "late", false, a.t("hanya yang lewat tenggat", "only what is past its deadline"))
	f.IntVar(&within, "within", 0, a.t("hanya yang tenggatnya dalam sekian hari, atau sudah lewat", "only what has its deadline within so many days, or past it"))
	a.cursorFlag(cmd, &q.Cursor)
	q.Limit = f.Int("limit", 50, "1-100")
	return cmd
}

func (a *app) kind(h client.Handoff) string {
	return yesNo(h.Kind == "transfer", a.t("serah terima", "transfer"), a.t("rujukan layanan", "referral"))
}

// stageOf is the stage, and what waits in the outbox to change it.
func (a *app) stageOf(h client.Handoff) string {
	if h.Pending != "" {
		return a.notedStage(h) + " (" + h.Pending + " " + a.t("dalam antrean", "queued") + ")"
	}
	return a.notedStage(h)
}

// ticks are the four signs of delivery: queued, at the node, read, answered.
func ticks(h client.Handoff) string {
	var b strings.Builder
	for _, t := range []time.Time{h.Ticks.Queued, h.Ticks.Delivered, h.Ticks.Read, h.Ticks.Answered} {
		b.WriteString(yesNo(t.IsZero(), "·", "✓"))
	}
	return b.String()
}

func (a *app) handoffShow() *cobra.Command {
	return &cobra.Command{
		Use:   "show HANDOFF",
		Short: a.t("Satu serah terima dan langkah yang mungkin", "One handoff and the steps you may take"),
		Args:  cobra.ExactArgs(1),
		RunE: onRecord(a, a.handoffID, func(ctx context.Context, c *client.Client, id string) error {
			return a.showHandoff(c.GetHandoff(ctx, id))
		}),
	}
}

func (a *app) showHandoff(h client.Handoff, err error) error {
	if err != nil {
		return err
	}
	facts := []string{
		"Id", h.ID, a.t("Jenis", "Kind"), a.kind(h), a.t("Dari", "From"), h.From, a.t("Ke", "To"), h.To,
		a.t("Tahap", "Stage"), a.stageOf(h), a.t("Antre, sampai, dibaca, dijawab", "Queued, delivered, read, answered"), ticks(h),
		a.t("Kasus", "Case"), h.Case, a.t("Tenggat", "Deadline"), when(h.Deadline), a.t("Perkiraan", "Expected"), when(h.Expected),
		a.t("Alasan", "Reason"), h.Reason, a.t("Dialihkan ke", "Redirected to"), h.Redirect, a.t("Berkas", "Packet"), packet(h),
		"Epoch", ifPositive(h.Epoch),
	}
	if s := h.Summary; s != nil {
		who := slices.DeleteFunc([]string{s.Initials, s.Sex, s.AgeBand}, func(known string) bool { return known == "" })
		facts = append(facts, a.t("Ringkasan", "Summary"), strings.Join(who, ", "),
			a.t("Sebab", "Why"), s.Reason, a.t("Diminta", "Wanted"), s.Wanted, a.t("Sudah diberikan", "Given"), s.Given,
			a.t("Kesehatan", "Health"), s.Health, a.t("Perjalanan", "Journey"), s.Journey, a.t("Kontak", "Contact"), s.Contact)
	}
	for _, r := range h.Talk {
		facts = append(facts, "  "+when(r.At), fmt.Sprintf("%s %s: %s", r.By, r.Act, r.Text))
	}
	for _, n := range h.Notes {
		facts = append(facts, "  "+when(n.At), a.handoffNoteLine(n))
	}
	err = a.facts(h, append(facts, a.t("Boleh sekarang", "Possible now"), strings.Join(h.Actions, ", "))...)
	if len(h.Actions) > 0 {
		a.next("handoff", h.Actions[0], prefix(h.ID, 8))
	}
	return err
}

func packet(h client.Handoff) string {
	if h.Of > 0 && h.Got < h.Of {
		return fmt.Sprintf("%s %d / %d", h.Packet, h.Got, h.Of)
	}
	return h.Packet
}

func (a *app) handoffRead() *cobra.Command {
	return &cobra.Command{
		Use: "read HANDOFF", Short: a.t("Tandai sudah dibaca", "Say that it has been read"), Args: cobra.ExactArgs(1),
		RunE: onRecord(a, a.handoffID, func(ctx context.Context, c *client.Client, id string) error {
			return a.showHandoff(c.ReadHandoff(ctx, id))
		}),
	}
}
