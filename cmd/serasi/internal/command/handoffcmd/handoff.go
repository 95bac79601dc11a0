package handoffcmd

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
	"serasi/node/domain/referral"
)

func (a Commands) HandoffCommand() *cobra.Command {
	cmd := a.Group("handoff", a.T("Serah terima dan rujukan antarbalai", "Transfers and service referrals between balai"),
		a.handoffOffer(), a.handoffList(), a.handoffShow(), a.handoffRead(), a.handoffWaiting(), a.handoffAll(), a.handoffFlows())
	cmd.Aliases = []string{"transfer"}
	for _, act := range acts {
		cmd.AddCommand(a.handoffAct(act))
	}
	cmd.AddCommand(a.handoffReceive(), a.handoffNote())
	return cmd
}

// handoffID finds a handoff by its id or the first digits of it.
func (a Commands) handoffID(ctx context.Context, c *client.Client, ref string) (string, error) {
	if cli.IsID(ref) {
		return ref, nil
	}
	if err := a.CheckIDPrefix("HANDOFF", ref); err != nil {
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
		return "", exit.Errorf(a.T("%d serah terima berawalan %s", "%d handoffs begin with %s"), len(found), ref)
	}
	return found[0], nil
}

func (a Commands) handoffList() *cobra.Command {
	var q client.ListHandoffsQuery
	var within int
	var follow bool
	var after string
	cmd := &cobra.Command{
		Use: "list", Short: a.T("Daftar serah terima", "List the referrals"), Args: cobra.NoArgs,
		RunE: a.AsUser(func(ctx context.Context, c *client.Client, _ []string) (err error) {
			if follow || after != "" {
				return a.followHandoffs(ctx, c, after)
			}
			if q.Case != "" {
				if q.Case, err = a.CaseID(ctx, c, q.Case); err != nil {
					return err
				}
			}
			q.Balai, q.Within = strings.ToUpper(q.Balai), format.Either(within != 0, format.Number(within), "")
			p, err := c.ListHandoffs(ctx, q)
			if err != nil {
				return err
			}
			var rows [][]string
			for _, h := range p.Items {
				rows = append(rows, []string{
					format.Prefix(h.ID, 8), a.kind(h), h.From + " > " + h.To, a.stageOf(h), a.delivery(h), a.Time(h.Deadline),
				})
			}
			columns := a.Columns("ID|JENIS|DARI > KE|TAHAP|CENTANG|TENGGAT", "ID|KIND|FROM > TO|STAGE|TICKS|DEADLINE")
			if a.ForPeople() {
				columns = a.Columns("ID|JENIS|DARI > KE|TAHAP|SURAT RUJUKAN|TENGGAT", "ID|KIND|FROM > TO|STAGE|THE OFFER IS|DEADLINE")
			}
			defer a.Legend(a.T("Serah terima memindahkan tanggung jawab atas kasus. Rujukan layanan hanya meminta satu layanan.",
				"A transfer moves the responsibility for a case. A referral only asks for one service."))
			return a.ShowPage(p, p.Next, columns, rows)
		}),
	}
	f := cmd.Flags()
	f.StringVar(&q.Box, "box", "", a.T("in (masuk) atau out (keluar)", "in or out"))
	f.StringVar(&q.State, "state", "", a.T("open, ended, ours (langkah berikutnya di sini), theirs, planned, arrived, unreconciled, atau nama tahap",
		"open, ended, ours (the next step is here), theirs, planned, arrived, unreconciled, or the name of a stage"))
	f.StringVar(&q.Balai, "balai", "", a.T("kode balai di ujung lain", "code of the balai at the other end"))
	f.StringVar(&q.Case, "case", "", a.T("nomor atau id kasus di sini", "number or id of a case here"))
	f.StringVar(&q.Group, "group", "", a.T("id rujukan kolektif", "id of a collective referral"))
	f.StringVar(&q.Staff, "staff", "", a.T("id akun yang menanganinya", "id of the account that sees to it"))
	f.BoolVar(&q.Late, "late", false, a.T("hanya yang lewat tenggat", "only what is past its deadline"))
	f.IntVar(&within, "within", 0, a.T("hanya yang tenggatnya dalam sekian hari, atau sudah lewat", "only what has its deadline within so many days, or past it"))
	a.CursorFlag(cmd, &q.Cursor)
	q.Limit = f.Int("limit", 50, "1-100")
	f.BoolVar(&follow, "follow", false,
		a.T("yang masih berjalan, lalu setiap perubahan, sampai Ctrl-C", "the open ones, and then each change, until Ctrl-C"))
	f.StringVar(&after, "after", "", a.T("lanjutkan --follow dari kursor ini", "go on with --follow from this cursor"))
	for _, filter := range []string{"box", "state", "balai", "case", "group", "staff", "late", "within", "cursor", "limit"} {
		cmd.MarkFlagsMutuallyExclusive("follow", filter)
		cmd.MarkFlagsMutuallyExclusive("after", filter)
	}
	return cmd
}

func (a Commands) kind(h client.Handoff) string {
	return format.Either(h.Kind == "transfer", a.T("serah terima", "transfer"), a.T("rujukan layanan", "referral"))
}

// stageOf is the stage, and what waits in the outbox to change it.
func (a Commands) stageOf(h client.Handoff) string {
	if h.Pending != "" {
		return a.notedStage(h) + " (" + h.Pending + " " + a.T("dalam antrean", "queued") + ")"
	}
	return a.notedStage(h) + format.Either(h.Checking, a.T(" (masih diperiksa)", " (still being checked)"), "")
}

// delivery is the last of the ticks in a word, for people.
func (a Commands) delivery(h client.Handoff) string {
	switch {
	case !a.ForPeople():
		return ticks(h)
	case !h.Ticks.Answered.IsZero():
		return a.T("dijawab", "answered")
	case !h.Ticks.Read.IsZero():
		return a.T("dibaca", "read")
	case !h.Ticks.Delivered.IsZero():
		return a.T("sampai", "delivered")
	}
	return a.T("belum sampai", "not delivered yet")
}

// ticks are the four signs of delivery: queued, at the node, read, answered.
func ticks(h client.Handoff) string {
	var b strings.Builder
	for _, t := range []time.Time{h.Ticks.Queued, h.Ticks.Delivered, h.Ticks.Read, h.Ticks.Answered} {
		b.WriteString(format.Either(t.IsZero(), "·", "✓"))
	}
	return b.String()
}

func (a Commands) handoffShow() *cobra.Command {
	return &cobra.Command{
		Use:   "show HANDOFF",
		Short: a.T("Satu serah terima dan langkah yang mungkin", "One referral and the steps you may take"),
		Args:  cobra.ExactArgs(1),
		RunE: cli.OnRecord(a.App, a.handoffID, func(ctx context.Context, c *client.Client, id string) error {
			return a.showHandoff(c.GetHandoff(ctx, id))
		}),
	}
}

func (a Commands) showHandoff(h client.Handoff, err error) error {
	if err != nil {
		return err
	}
	facts := []string{
		"Id", h.ID, a.T("Jenis", "Kind"), a.kind(h), a.T("Dari", "From"), h.From, a.T("Ke", "To"), h.To,
		a.T("Tahap", "Stage"), a.stageOf(h), a.T("Antre, sampai, dibaca, dijawab", "Queued, delivered, read, answered"), ticks(h),
		a.T("Kasus", "Case"), h.Case, a.T("Tenggat", "Deadline"), a.Time(h.Deadline), a.T("Perkiraan", "Expected"), a.Time(h.Expected),
		a.T("Alasan", "Reason"), h.Reason, a.T("Dialihkan ke", "Redirected to"), h.Redirect, a.T("Berkas", "Packet"), a.packet(h),
		a.T("Tertahan", "Held up"), a.holdUpWords(h),
		"Epoch", format.Either(a.ForPeople(), "", format.IfPositive(h.Epoch)),
	}
	if s := h.Summary; s != nil {
		who := slices.DeleteFunc([]string{s.Initials, s.Sex, s.AgeBand}, func(known string) bool { return known == "" })
		facts = append(facts, a.T("Ringkasan", "Summary"), strings.Join(who, ", "),
			a.T("Sebab", "Why"), s.Reason, a.T("Diminta", "Wanted"), s.Wanted, a.T("Sudah diberikan", "Given"), s.Given,
			a.T("Kesehatan", "Health"), s.Health, a.T("Perjalanan", "Journey"), s.Journey, a.T("Kontak", "Contact"), s.Contact)
	}
	facts = append(facts, a.familyFacts(h)...)
	for _, r := range h.Talk {
		facts = append(facts, "  "+a.Time(r.At), fmt.Sprintf("%s %s: %s", r.By, r.Act, r.Text))
	}
	for _, n := range h.Notes {
		facts = append(facts, "  "+a.Time(n.At), a.handoffNoteLine(n))
	}
	err = a.Facts(h, append(facts, a.T("Boleh sekarang", "Possible now"), strings.Join(h.Actions, ", "))...)
	if len(h.Actions) > 0 {
		a.SuggestNext("handoff", h.Actions[0], format.Prefix(h.ID, 8))
	}
	return err
}

// holdUpWords name the outage that holds a handoff up, or else a text that one balai cannot read after a restore.
func (a Commands) holdUpWords(h client.Handoff) string {
	states := []string{h.Resend.Incoming, h.Resend.Outgoing}
	switch {
	case h.Outage.Cause != "":
	case slices.Contains(states, string(referral.ResendWaiting)):
		h.Outage.Cause = string(referral.CauseResend)
	case slices.Contains(states, string(referral.ResendFailed)) && h.Ended.IsZero():
		h.Outage.Cause = string(referral.CauseUnreadable)
	}
	return a.outageWords(format.Either(h.Box == "in", h.From, h.To), h.Outage)
}

func (a Commands) packet(h client.Handoff) string {
	if p := h.Documents; p != nil && p.Arrived < p.Total {
		return h.Packet + ", " + fmt.Sprintf(a.T("%d dari %d dokumen", "%d of %d documents"), p.Arrived, p.Total)
	}
	if h.Of > 0 && h.Got < h.Of {
		return fmt.Sprintf("%s %d / %d", h.Packet, h.Got, h.Of)
	}
	return a.Term(h.Packet)
}

func (a Commands) handoffRead() *cobra.Command {
	return &cobra.Command{
		Use: "read HANDOFF", Short: a.T("Tandai sudah dibaca", "Say that it has been read"), Args: cobra.ExactArgs(1),
		RunE: cli.OnRecord(a.App, a.handoffID, func(ctx context.Context, c *client.Client, id string) error {
			return a.showHandoff(c.ReadHandoff(ctx, id))
		}),
	}
}
