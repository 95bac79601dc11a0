package main

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"serasi/node"
	"serasi/node/client"
)

func (a *app) caseVerb() *cobra.Command {
	return a.group("case", a.t("Kasus di balai ini", "Cases of this balai"),
		a.caseOpen(), a.caseHere(), a.caseShow(), a.caseFind(), a.caseList(), a.caseNote(), a.caseNotes(), a.caseDocument(), a.caseConsent(), a.caseClaim(),
		a.caseStage(), a.caseAssign(), a.caseGoal(), a.caseRefer(), a.caseSettle(), a.caseClose(), a.caseDeath(), a.caseCustody())
}

// caseID finds a case by its id, its number, or the whole name of its person if nobody
// else here is called so.
func (a *app) caseID(ctx context.Context, c *client.Client, ref string) (string, error) {
	if isID(ref) {
		return ref, nil
	}
	p, err := c.SearchCases(ctx, client.SearchInput{Q: ref, Limit: new(20)})
	if err != nil {
		return "", err
	}
	for _, card := range p.Items {
		if strings.EqualFold(card.Number, ref) {
			return card.ID, nil
		}
	}
	named := slices.DeleteFunc(p.Items, func(card client.Card) bool { return !strings.EqualFold(card.Name, ref) })
	if len(named) == 1 {
		return named[0].ID, nil
	}
	return "", &failure{
		code:  exitFailed,
		words: fmt.Sprintf(a.t("tidak ada kasus %s di sini", "there is no case %s here"), plainText(ref)),
		hint:  a.t("Cari: ", "Look for it: ") + a.command("case", "find", "NAMA"),
	}
}

// onCase runs do with the id of the case that the first argument names.
func (a *app) onCase(do action[string]) runFunc { return onRecord(a, a.caseID, do) }

func (a *app) caseHere() *cobra.Command {
	return &cobra.Command{
		Use:   "here CASE",
		Short: a.t("Beri tahu PJ bahwa orangnya menunggu di loket", "Tell who looks after a case that its person is at the counter"),
		Args:  cobra.ExactArgs(1),
		RunE: a.onCase(func(ctx context.Context, c *client.Client, id string) error {
			card, err := c.Announce(ctx, id, client.Message{})
			return a.showCards(client.Page[client.Card]{Items: []client.Card{card}}, err)
		}),
	}
}

func (a *app) caseShow() *cobra.Command {
	return &cobra.Command{
		Use: "show CASE", Short: a.t("Satu kasus", "One case"), Args: cobra.ExactArgs(1),
		RunE: a.onCase(func(ctx context.Context, c *client.Client, id string) error {
			return a.showOverview(c.GetCase(ctx, id))
		}),
	}
}

func (a *app) showOverview(o client.Overview, err error) error {
	person, err := convert[node.Person](o.Person, err)
	if err != nil {
		return err
	}
	facts := []string{
		a.t("Nomor", "Number"), o.Case.Number, "Id", o.Case.ID, a.t("Nama", "Name"), cmp.Or(o.Initials, person.Name()),
		a.t("Keadaan", "State"), a.code(o.Case.State), a.t("Tahap", "Stage"), fmt.Sprintf("%d %s", o.Case.Stage, a.stage(int(o.Case.Stage))),
		a.t("Urgensi", "Urgency"), a.code(o.Case.Urgency), a.t("Dasar", "Basis"), a.code(o.Case.Basis), a.t("Kebutuhan", "Need"), o.Case.Need,
		"PPKS", strings.Join(o.Case.PPKS, ", "), a.t("Dari balai", "From balai"), o.Case.From, a.t("Ke balai", "To balai"), o.Case.To,
		a.t("Serah terima", "Handoff"), o.Case.Handoff, a.t("Dibuka", "Opened"), when(o.Case.Opened),
		a.t("Catatan, dokumen, persetujuan", "Notes, documents, consents"), fmt.Sprintf("%d, %d, %d", o.Notes, o.Documents, o.Consents),
	}
	if o.Held != "" {
		facts = append(facts, a.t("Ditahan", "On hold"), node.Language(a.lang).Words(o.Held))
	}
	if o.Case.Died != "" {
		facts = append(facts, a.t("Meninggal dunia", "Died"), o.Case.Died)
	}
	for _, cl := range o.Person.Claims {
		cl.Value = yesNo(cl.Kind == "region", node.Place(cl.Value), cl.Value)
		facts = append(facts, "  "+a.code(cl.Kind), fmt.Sprintf("%s (%s%s)", cl.Value, a.code(cl.Standing), yesNo(cl.Source != "", ", "+cl.Source, "")))
	}
	return a.facts(o, facts...)
}

// stage names one of the seven stages of ATENSI.
func (a *app) stage(n int) string {
	names := []string{
		"", a.t("akses", "access"), a.t("kesepakatan", "agreement"), a.t("asesmen", "assessment"), a.t("perencanaan", "planning"),
		a.t("implementasi", "implementation"), a.t("monitoring", "monitoring"), a.t("terminasi", "termination"),
	}
	if n < 1 || n >= len(names) {
		return ""
	}
	return names[n]
}

func (a *app) showCards(p client.Page[client.Card], err error) error {
	if err != nil {
		return err
	}
	var rows [][]string
	for _, c := range p.Items {
		rows = append(rows, []string{
			c.Number, cmp.Or(c.Letters, c.Name), c.Sex, cmp.Or(c.Age, c.AgeBand), c.From,
			fmt.Sprintf("%d %s", c.Stage, a.stage(int(c.Stage))),
			yesNo(c.Checking, a.t("penanggung jawab diperiksa", "custody is being checked"), a.code(c.State)), a.code(c.Urgency), c.ID,
		})
	}
	columns := a.columns("NOMOR|NAMA|JK|UMUR|ASAL|TAHAP|KEADAAN|URGENSI|ID", "NUMBER|NAME|SEX|AGE|FROM|STAGE|STATE|URGENCY|ID")
	return a.showPage(p, p.Next, columns, rows)
}

func (a *app) caseFind() *cobra.Command {
	var limit int
	cmd := &cobra.Command{
		Use:   "find TEXT",
		Short: a.t("Cari nama atau nomor, tahan salah ketik", "Find a name or number, typing errors allowed"),
		Args:  cobra.MinimumNArgs(1),
		RunE: a.asUser(func(ctx context.Context, c *client.Client, args []string) error {
			a.nameField("body.q", "TEXT")
			return a.showCards(c.SearchCases(ctx, client.SearchInput{Q: strings.Join(args, " "), Limit: &limit}))
		}),
	}
	cmd.Flags().IntVar(&limit, "limit", 20, "1-100")
	return cmd
}

func (a *app) caseList() *cobra.Command {
	var q client.ListCasesQuery
	cmd := &cobra.Command{
		Use:   "list",
		Short: a.t("Daftar kasus, perubahan terbaru dulu", "List cases, newest change first"),
		Args:  cobra.NoArgs,
		RunE: a.asUser(func(ctx context.Context, c *client.Client, _ []string) error {
			return a.showCards(c.ListCases(ctx, q))
		}),
	}
	f := cmd.Flags()
	f.StringVar(&q.State, "state", "", "open, on offer, handed over, closed, arriving")
	f.IntVar(&q.Stage, "stage", 0, "1-7")
	a.cursorFlag(cmd, &q.Cursor)
	q.Limit = f.Int("limit", 50, "1-100")
	return cmd
}

func (a *app) caseCustody() *cobra.Command {
	var strong bool
	cmd := &cobra.Command{
		Use:   "custody CASE",
		Short: a.t("Balai mana yang bertanggung jawab", "Which balai is responsible"),
		Args:  cobra.ExactArgs(1),
		RunE: a.onCase(func(ctx context.Context, c *client.Client, id string) error {
			x, err := c.Custody(ctx, id, client.CustodyQuery{Consistency: yesNo(strong, "strong", "local")})
			if err != nil {
				return err
			}
			return a.facts(x, a.t("Penanggung jawab", "Responsible"), x.Owner, a.t("Epoch", "Epoch"), number(x.Epoch),
				a.t("Serah terima terbuka", "Open handoff"), x.Open, a.t("Per peristiwa", "As of event"), number(x.AsOf))
		}),
	}
	cmd.Flags().BoolVar(&strong, "strong", false, a.t("tanyakan mayoritas", "ask a majority"))
	return cmd
}
