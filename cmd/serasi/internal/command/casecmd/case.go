package casecmd

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
	"serasi/node/domain"
)

func (a Commands) CaseCommand() *cobra.Command {
	return a.Group("case", a.T("Kasus di balai ini", "Cases of this balai"),
		a.caseOpen(), a.caseHere(), a.caseShow(), a.caseFind(), a.caseList(), a.caseNote(), a.caseNotes(), a.caseDocument(), a.caseConsent(), a.caseClaim(),
		a.caseStage(), a.caseAssign(), a.caseGoal(), a.caseRefer(), a.caseSettle(), a.caseClose(), a.caseDeath(), a.caseCustody(),
		a.caseReopen(), a.caseEnding(), a.caseUnregister(),
		a.caseFilter(), a.caseCount(), a.caseExport(), a.caseArchive(), a.caseAttributes(),
		a.caseRetract())
}

func (a Commands) caseHere() *cobra.Command {
	return &cobra.Command{
		Use:   "here CASE",
		Short: a.T("Beri tahu PJ bahwa PM menunggu di loket", "Notify a case's worker that the person is at the front desk"),
		Args:  cobra.ExactArgs(1),
		RunE: a.OnCase(func(ctx context.Context, c *client.Client, id string) error {
			card, err := c.Announce(ctx, id, client.Message{})
			return a.ShowCards(client.Page[client.Card]{Items: []client.Card{card}}, err)
		}),
	}
}

func (a Commands) caseShow() *cobra.Command {
	return &cobra.Command{
		Use: "show CASE", Short: a.T("Satu kasus", "One case"), Args: cobra.ExactArgs(1),
		RunE: a.OnCase(func(ctx context.Context, c *client.Client, id string) error {
			return a.showCase(ctx, c, id)
		}),
	}
}

func (a Commands) showCase(ctx context.Context, c *client.Client, id string) error {
	o, err := c.GetCase(ctx, id)
	if err != nil {
		return err
	}
	return a.showOverview(ctx, c, o)
}

// basisWords tells a person if nobody was asked for the consent that a case rests on. Scripts get the stored value.
func (a Commands) basisWords(ctx context.Context, c *client.Client, o client.Overview) (string, error) {
	stored := a.Translate(o.Case.Basis)
	if !a.ForPeople() || o.Case.Basis != "consent" {
		return stored, nil
	}
	if o.Initials != "" { // the reader no longer sees the consents
		return "", nil
	}
	var consents client.Page[client.Consent]
	if o.Consents > 0 {
		var err error
		if consents, err = c.ListConsents(ctx, o.Case.ID); err != nil {
			return "", err
		}
	}
	answers := slices.DeleteFunc(consents.Items, func(one client.Consent) bool { return one.Scope != "processing" || one.InError })
	switch {
	case len(answers) == 0:
		return a.T("persetujuan: belum ditanyakan", "consent: not asked yet"), nil
	case !slices.ContainsFunc(answers, func(one client.Consent) bool { return one.Withdrawn.IsZero() }):
		return a.T("persetujuan: ditolak atau ditarik", "consent: refused or withdrawn"), nil
	}
	return stored, nil
}

func (a Commands) showOverview(ctx context.Context, c *client.Client, o client.Overview) error {
	person, err := cli.Convert[domain.Person](o.Person, nil)
	if err != nil {
		return err
	}
	basis, err := a.basisWords(ctx, c, o)
	if err != nil {
		return err
	}
	basisLabel := format.Either(a.ForPeople(), a.T("Dasar pemrosesan", "Legal basis"), a.T("Dasar", "Basis"))
	facts := []string{
		a.T("Nomor", "Number"), o.Case.Number, "Id", o.Case.ID, a.T("Nama", "Name"), cmp.Or(o.Initials, person.Name()),
		a.T("Status", "State"), a.Translate(o.Case.State) + format.Either(o.Checking, a.T(" (masih diperiksa)", " (still being checked)"), ""),
		a.T("Tahap", "Stage"), fmt.Sprintf("%d %s", o.Case.Stage, a.stage(int(o.Case.Stage))),
		a.T("Urgensi", "Urgency"), a.Translate(o.Case.Urgency), basisLabel, basis, a.T("Kebutuhan", "Need"), o.Case.Need,
		"PPKS", strings.Join(o.Case.PPKS, ", "), a.T("Dari balai", "From balai"), o.Case.From, a.T("Ke balai", "To balai"), o.Case.To,
		a.T("Serah terima", "Handoff"), o.Case.Handoff, a.T("Dibuka", "Opened"), a.Time(o.Case.Opened),
		a.T("Catatan, dokumen, persetujuan", "Notes, documents, consents"), fmt.Sprintf("%d, %d, %d", o.Notes, o.Documents, o.Consents),
	}
	if o.Held != "" {
		facts = append(facts, a.T("Ditahan", "On hold"), a.Language().Words(o.Held))
	}
	if o.Case.Died != "" {
		facts = append(facts, a.T("Meninggal dunia", "Died"), o.Case.Died)
	}
	if a.ForPeople() && len(o.Person.Claims) > 0 {
		facts = append(facts, a.T("Identitas", "Identity"), a.T("(dengan tingkat kepastiannya)", "(with how each detail is known)"))
	}
	for _, cl := range o.Person.Claims {
		cl.Value = format.Either(cl.Kind == "region", domain.Place(cl.Value), cl.Value)
		facts = append(facts, "  "+a.Translate(cl.Kind), fmt.Sprintf("%s (%s%s)", cl.Value, a.Translate(cl.Standing), format.Either(cl.Source != "", ", "+cl.Source, "")))
	}
	return a.Facts(o, facts...)
}

// stage names one of the seven stages of ATENSI.
func (a Commands) stage(n int) string {
	names := []string{
		"", a.T("akses", "access"), a.T("kesepakatan", "agreement"), a.T("asesmen", "assessment"), a.T("perencanaan", "planning"),
		a.T("implementasi", "implementation"), a.T("monitoring", "monitoring"), a.T("terminasi", "termination"),
	}
	if n < 1 || n >= len(names) {
		return ""
	}
	return names[n]
}

func (a Commands) ShowCards(p client.Page[client.Card], err error) error {
	if err != nil {
		return err
	}
	var rows [][]string
	for _, c := range p.Items {
		rows = append(rows, []string{
			c.Number, cmp.Or(c.Letters, c.Name), c.Sex, cmp.Or(c.Age, c.AgeBand), c.From,
			fmt.Sprintf("%d %s", c.Stage, a.stage(int(c.Stage))),
			format.Either(c.Checking, a.T("penanggung jawab diperiksa", "custody is being checked"), a.Translate(c.State)), a.Translate(c.Urgency), c.ID,
		})
	}
	columns := a.Columns("NOMOR|NAMA|JK|UMUR|ASAL|TAHAP|STATUS|URGENSI|ID", "NUMBER|NAME|SEX|AGE|FROM|STAGE|STATE|URGENCY|ID")
	return a.ShowPage(p, p.Next, columns, rows)
}

func (a Commands) caseFind() *cobra.Command {
	var limit int
	cmd := &cobra.Command{
		Use:   "find TEXT",
		Short: a.T("Cari nama atau nomor, tahan salah ketik", "Find a name or number, typing errors allowed"),
		Args:  cobra.MinimumNArgs(1),
		RunE: a.AsUser(func(ctx context.Context, c *client.Client, args []string) error {
			a.NameField("body.q", "TEXT")
			return a.ShowCards(c.SearchCases(ctx, client.SearchInput{Q: strings.Join(args, " "), Limit: &limit}))
		}),
	}
	cmd.Flags().IntVar(&limit, "limit", 20, "1-100")
	return cmd
}

func (a Commands) caseList() *cobra.Command {
	var q client.ListCasesQuery
	cmd := &cobra.Command{
		Use:   "list",
		Short: a.T("Daftar kasus, perubahan terbaru dulu", "List cases, newest change first"),
		Args:  cobra.NoArgs,
		RunE: a.AsUser(func(ctx context.Context, c *client.Client, _ []string) error {
			return a.ShowCards(c.ListCases(ctx, q))
		}),
	}
	f := cmd.Flags()
	f.StringVar(&q.State, "state", "", "open, on offer, handed over, closed, arriving")
	f.IntVar(&q.Stage, "stage", 0, "1-7")
	a.CursorFlag(cmd, &q.Cursor)
	q.Limit = f.Int("limit", 50, "1-100")
	return cmd
}

func (a Commands) caseCustody() *cobra.Command {
	var strong bool
	cmd := &cobra.Command{
		Use:   "custody CASE",
		Short: a.T("Balai mana yang bertanggung jawab", "Which balai is responsible"),
		Args:  cobra.ExactArgs(1),
		RunE: a.OnCase(func(ctx context.Context, c *client.Client, id string) error {
			x, err := c.Custody(ctx, id, client.CustodyQuery{Consistency: format.Either(strong, "strong", "local")})
			if err != nil {
				return err
			}
			epoch := format.Either(a.ForPeople(), "", format.Number(x.Epoch))
			return a.Facts(x, a.T("Penanggung jawab", "Responsible"), x.Owner, "Epoch", epoch,
				a.T("Serah terima terbuka", "Open handoff"), x.Open, a.T("Per peristiwa", "As of event"), format.Number(x.AsOf))
		}),
	}
	cmd.Flags().BoolVar(&strong, "strong", false, a.T("tanyakan mayoritas", "ask a majority"))
	return cmd
}
