package federationcmd

import (
	"context"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
	"serasi/node/domain/band"
	"serasi/node/office/answers"
	"serasi/node/office/circular"
)

// QuestionCommand asks all balai for a count of people, and shows the answers.
func (a Commands) QuestionCommand() *cobra.Command {
	onQuestion := func(use, short string, do cli.Action[string]) *cobra.Command {
		return &cobra.Command{Use: use, Short: short, Args: cobra.ExactArgs(1), RunE: cli.OnRecord(a.App, a.questionID, do)}
	}
	return a.Group("question", a.T("Tanyakan jumlah PM kepada semua balai", "Ask all balai for a count of people"),
		a.SignedInCommand("list", a.T("Semua pertanyaan", "All questions"), a.listQuestions),
		a.SignedInCommand("attributes", a.T("Atribut yang boleh ditanyakan", "What a question can use"), a.listQuestionAttributes),
		a.questionAsk(),
		onQuestion("show ID", a.T("Jumlah semua jawaban, dan balai yang tidak ikut", "The sum of the answers, and who is not in it"),
			a.showQuestion),
		onQuestion("file ID", a.T("Cetak jumlah itu sebagai CSV", "Print that sum as CSV"),
			func(ctx context.Context, c *client.Client, id string) error {
				return a.PrintFile(c.DownloadQuestion(ctx, id))
			}),
		onQuestion("own ID", a.T("Jawaban balai ini, sebelum atau sesudah dikirim", "This balai's answer, before or after it is sent"),
			a.showOwnAnswer),
		a.SignedInCommand("agree ID HASH", a.T("Kirim jawaban yang ditunjukkan question own", "Send the answer that question own shows"),
			a.agreeToAnswer),
		onQuestion("refuse ID", a.T("Tolak menjawab, atau berhenti menjawab", "Refuse to answer, or stop answering"), a.refuseToAnswer))
}

// questionID finds a question by its id or the first digits of it.
func (a Commands) questionID(ctx context.Context, c *client.Client, ref string) (string, error) {
	if cli.IsID(ref) {
		return ref, nil
	}
	all, err := c.ListQuestions(ctx)
	if err != nil {
		return "", err
	}
	named := slices.DeleteFunc(all.Items, func(q client.AskedQuestion) bool { return !strings.HasPrefix(q.ID, strings.ToLower(ref)) })
	q, err := cli.OnlyMatch(a.App, named, "question")
	return q.ID, err
}

// questionWord translates the state of a question, or of a balai in one.
func (a Commands) questionWord(state string) string {
	return map[string]string{
		answers.Gathering:    a.T("menunggu tanda tangan", "gathering"),
		answers.Open:         a.T("terbuka", "open"),
		answers.Ended:        a.T("selesai", "ended"),
		answers.Answered:     a.T("sudah menjawab", "answered"),
		answers.Outdated:     a.T("jawabannya sudah lama", "outdated"),
		answers.Refused:      a.T("menolak", "refused"),
		answers.Undecided:    a.T("belum memutuskan", "undecided"),
		answers.Unable:       a.T("tidak dapat menghitung", "unable"),
		answers.Off:          a.T("server tidak menjawab", "off"),
		answers.NeedsUpgrade: a.T("perlu program lebih baru", "must upgrade"),
	}[state]
}

func (a Commands) listQuestions(ctx context.Context, c *client.Client, _ []string) error {
	all, err := c.ListQuestions(ctx)
	if err != nil {
		return err
	}
	var rows [][]string
	for _, q := range all.Items {
		answered := fmt.Sprintf("%d / %d", q.Answered, q.Expected)
		rows = append(rows, []string{format.Prefix(q.ID, 8), a.questionWord(q.State), q.Repeat, answered, a.questionWord(q.Own), q.Title})
	}
	return a.Show(all, a.Columns("ID|STATUS|DIULANG|MENJAWAB|BALAI INI|JUDUL", "ID|STATE|REPEAT|ANSWERED|THIS BALAI|TITLE"), rows)
}

func (a Commands) listQuestionAttributes(ctx context.Context, c *client.Client, _ []string) error {
	all, err := c.ListQuestionAttributes(ctx)
	if err != nil {
		return err
	}
	var rows [][]string
	for _, attribute := range all.Items {
		var values []string
		for _, v := range attribute.Values {
			values = append(values, v.Value)
		}
		rows = append(rows, []string{attribute.Name, attribute.Label, strings.Join(values, ", ")})
	}
	return a.Show(all, a.Columns("ATRIBUT|ARTI|NILAI", "ATTRIBUTE|MEANING|VALUES"), rows)
}

func (a Commands) questionAsk() *cobra.Command {
	var in client.NewQuestion
	var v vote
	cmd := &cobra.Command{
		Use:   "ask [ATTRIBUTE=VALUE...]",
		Short: a.T("Ajukan pertanyaan; admin pusat menandatanganinya", "Propose a question, which federation officers sign"),
		RunE: a.AsUser(func(ctx context.Context, c *client.Client, args []string) error {
			if err := a.Need(&in.Title, "title", a.T("Judul pertanyaan", "Title of the question")); err != nil {
				return err
			}
			filter := url.Values{}
			for _, arg := range args {
				name, value, hasValue := strings.Cut(arg, "=")
				filter.Add(name, format.Either(hasValue, value, "*"))
			}
			in.Filter = filter.Encode()
			a.NameField("body.filter", "ATTRIBUTE=VALUE")
			paper, err := cli.Convert[circular.Paper](c.ProposeQuestion(ctx, in))
			if err != nil {
				return err
			}
			if t, _ := circular.ParseText(paper.Text); t.Kind != circular.Question {
				return a.notAsSaid()
			}
			return a.signCircular(ctx, c, paper, v)
		}),
	}
	cmd.Flags().StringVar(&in.Title, "title", "", a.T("judul yang dibaca kepala balai", "the title that heads read"))
	cmd.Flags().StringVar(&in.Repeat, "repeat", "once", a.T("once (sekali), week (tiap minggu), month (tiap bulan)", "once, week or month"))
	a.officerFlags(cmd, &v)
	return cmd
}

func (a Commands) showQuestion(ctx context.Context, c *client.Client, id string) error {
	r, err := c.GetQuestion(ctx, id)
	if err != nil {
		return err
	}
	a.Tell("%s", format.Plain(strings.Join(slices.Concat([]string{r.Title}, r.Filters, strings.Fields(r.Period)), "; ")))
	if err := a.showAnswer(r, r.Sum); err != nil {
		return err
	}
	a.Tell(a.T("%d dari %d balai dijumlah.", "%d of %d balai are counted."), r.Answered, r.Expected)
	for _, b := range r.Balai {
		a.Tell("  %-5s %s %s", b.Code, a.questionWord(b.State), a.Time(b.At))
	}
	return nil
}

// showAnswer prints whole as JSON, or else its table, which may be nil.
func (a Commands) showAnswer(whole any, t *client.AnswerTable) error {
	head, all := a.Columns("KELOMPOK", "GROUP"), a.T("SEMUA", "ALL")
	if t == nil {
		return a.Show(whole, append(head, all), nil)
	}
	total := client.AnswerRow{Group: client.AttributeValue{Label: all}, Total: t.Total}
	for _, column := range t.Columns {
		head = append(head, strings.ToUpper(column.Group.Label))
		total.Cells = append(total.Cells, column.Total)
	}
	var rows [][]string
	for _, row := range append(t.Rows, total) {
		texts := []string{row.Group.Label}
		for _, people := range append(row.Cells, row.Total) {
			texts = append(texts, band.Range(people).String())
		}
		rows = append(rows, texts)
	}
	if t.Unnamed != nil {
		defer a.Tell(a.T("Tiap kelompok lain: %s", "Each other group: %s"), band.Range(*t.Unnamed))
	}
	return a.Show(whole, append(head, all), rows)
}

func (a Commands) showOwnAnswer(ctx context.Context, c *client.Client, id string) error {
	own, err := c.GetOwnAnswer(ctx, id)
	if err != nil {
		return err
	}
	if err := a.showAnswer(own, own.Answer); err != nil {
		return err
	}
	a.Tell(a.T("Balai ini: %s %s", "This balai: %s %s"), a.questionWord(own.State), a.Time(own.At))
	if own.Hash != "" {
		a.Tell("%s", a.T("Rentang melindungi satu jawaban. Banyak jawaban bersama-sama dapat mengungkap jumlah yang lebih kecil.",
			"Bands protect one answer. Many answers together can reveal a smaller count."))
		a.Tell(a.T("Untuk mengirimnya: %s", "To send it: %s"), a.CommandLine("question", "agree", format.Prefix(id, 8), own.Hash))
	}
	return nil
}

func (a Commands) agreeToAnswer(ctx context.Context, c *client.Client, args []string) error {
	id, err := a.questionID(ctx, c, args[0])
	if err != nil {
		return err
	}
	if err := c.AgreeToAnswer(ctx, id, client.AgreeToAnswerInput{Hash: args[1]}); err != nil {
		return err
	}
	a.Tell("%s", a.T("Jawaban dikirim ke semua balai.", "The answer goes to all balai."))
	return nil
}

func (a Commands) refuseToAnswer(ctx context.Context, c *client.Client, id string) error {
	if err := c.RefuseToAnswer(ctx, id); err != nil {
		return err
	}
	a.Tell("%s", a.T("Balai ini tidak menjawab pertanyaan itu.", "This balai does not answer that question."))
	return nil
}
