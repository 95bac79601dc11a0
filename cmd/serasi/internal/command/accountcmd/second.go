package accountcmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/node/client"
)

func (a Commands) SecondCommand() *cobra.Command {
	return a.Group("second", a.T("Jadi orang kedua untuk yang tidak boleh dilakukan admin IT sendirian",
		"Be the second person for what an IT admin may not do alone"),
		a.secondList(), a.secondAnswer("confirm", a.T("Konfirmasi; yang diminta langsung dilaksanakan", "Confirm; what was asked is then carried out")),
		a.secondAnswer("refuse", a.T("Tolak, atau tarik kembali permintaan sendiri", "Refuse, or take back what you asked")))
}

func (a Commands) secondList() *cobra.Command {
	return &cobra.Command{
		Use:   "list",
		Args:  cobra.NoArgs,
		Short: a.T("Yang menunggu orang kedua, yang terbaru dahulu", "List the changes that await confirmation, newest first"),
		RunE: a.AsUser(func(ctx context.Context, c *client.Client, _ []string) error {
			all, err := c.ListSeconds(ctx)
			if err != nil {
				return err
			}
			var rows [][]string
			for _, s := range all.Items {
				if s.Link.Address != "" {
					a.Tell(a.T("Tautan untuk %s: %s", "Link for %s: %s"), format.Plain(s.Name), s.Link.Address)
				}
				rows = append(rows, []string{s.ID, s.Act, cmp.Or(s.Name, s.About), s.Asker, a.Time(s.Asked), a.secondState(s)})
			}
			columns := a.Columns("ID|APA|UNTUK|DIMINTA OLEH|DIMINTA|STATUS", "ID|WHAT|FOR|ASKED BY|ASKED|STATE")
			return a.Show(all, columns, rows)
		}),
	}
}

// secondAnswer answers the one with that id; without an id the only one that waits.
func (a Commands) secondAnswer(answer, short string) *cobra.Command {
	var who cli.Login
	cmd := &cobra.Command{
		Use: answer + " [ID]", Args: cobra.MaximumNArgs(1), Short: short,
		RunE: func(cmd *cobra.Command, args []string) error {
			return a.asSecondPerson(cmd.Context(), who, func(c *client.Client) error {
				return a.answerSecond(cmd.Context(), c, strings.Join(args, ""), answer == "confirm")
			})
		},
	}
	a.LoginFlags(cmd, &who)
	return cmd
}

// asSecondPerson asks who answers, because the terminal and its saved token belong to the IT admin.
// A script that names no login goes on using its token.
func (a Commands) asSecondPerson(ctx context.Context, who cli.Login, do func(*client.Client) error) error {
	if who.Name != "" || a.Interactive() && !a.NamesToken() {
		a.Tell("%s", a.T("Siapa yang menjawab? Anda masuk hanya untuk perintah ini.", "Who answers? You are signed in for this command only."))
		return a.WithSignIn(ctx, who, do)
	}
	c, err := a.UserClient()
	if err != nil {
		return err
	}
	return do(c)
}

func (a Commands) answerSecond(ctx context.Context, c *client.Client, id string, confirm bool) error {
	s, err := a.chooseSecond(ctx, c, id)
	if err != nil {
		return err
	}
	if confirm && a.Interactive() && !a.NamesToken() {
		a.TellFacts(a.secondFacts(s))
		if err := a.Confirm(a.T("ya", "yes"), a.T("Ini langsung dilaksanakan.", "This is carried out at once.")); err != nil {
			return err
		}
	}
	send := c.RefuseSecond
	if confirm {
		send = c.ConfirmSecond
	}
	s, err = send(ctx, s.ID)
	if err != nil {
		return err
	}
	if s.Code != "" {
		a.Tell("%s", a.T("Berikan kodenya langsung kepada pemilik akun. Bersihkan layar sebelum admin IT kembali.",
			"Give the code to the account's owner in person. Clear the screen before the IT admin returns."))
	}
	outcome := []string{a.T("Status", "State"), a.secondState(s), a.T("Kode untuk pemiliknya", "Code for its owner"), s.Code}
	return a.Facts(s, append(a.secondFacts(s), outcome...)...)
}

func (a Commands) secondFacts(s client.Second) []string {
	return []string{
		"Id", s.ID, a.T("Apa", "What"), s.Act, a.T("Untuk", "For"), cmp.Or(s.Name, s.About), "Login", s.Change.Login,
		a.T("Nama baru", "New name"), format.Either(s.Change.Name != s.Name, s.Change.Name, ""),
		a.T("Peran", "Roles"), strings.Join(s.Roles, ", "), "Unit", s.Change.Unit, a.T("Diminta oleh", "Asked by"), s.Asker,
	}
}

func unanswered(s client.Second) bool { return s.Confirmed.IsZero() && s.Refused.IsZero() }

// chooseSecond finds a request by the beginning of its id. If several fit, a person at the terminal picks one.
func (a Commands) chooseSecond(ctx context.Context, c *client.Client, id string) (client.Second, error) {
	all, err := c.ListSeconds(ctx)
	if err != nil {
		return client.Second{}, err
	}
	var found []client.Second
	for _, s := range all.Items {
		if id == "" && unanswered(s) || len(id) > 3 && strings.HasPrefix(s.ID, id) {
			found = append(found, s)
		}
	}
	if len(found) == 1 {
		return found[0], nil
	}
	if len(found) > 1 && a.Interactive() {
		for i, s := range found {
			a.Tell("%d  %s: %s (%s)", i+1, s.Act, format.Plain(cmp.Or(s.Name, s.About)), a.Time(s.Asked))
		}
		line, err := a.Ask("id", a.T("Nomor berapa", "Which number"))
		if err != nil {
			return client.Second{}, err
		}
		if n, _ := strconv.Atoi(strings.TrimSpace(line)); n >= 1 && n <= len(found) {
			return found[n-1], nil
		}
	}
	return client.Second{}, &exit.Error{
		Code:    exit.Failed,
		Message: format.Either(found == nil && id == "", a.T("tidak ada yang menunggu", "nothing waits"), a.T("sebutkan yang mana", "say which one")),
		Hint:    a.T("Lihat: ", "See: ") + a.CommandLine("second", "list"),
	}
}

// askOnce runs an act on the account with a login. If that waits for a second person and will open the
// account, it prints the link now, so that nobody has to come back for it.
func (a Commands) askOnce(ctx context.Context, c *client.Client, login string, act func(*client.Client) error) error {
	return a.WithStepUp(ctx, c, func(c *client.Client) error {
		refusal := act(c)
		if !client.IsStatus(refusal, http.StatusForbidden) || cli.NeedsStepUp(refusal) {
			return refusal
		}
		all, _ := c.ListSeconds(ctx) // without the list there is only the refusal to tell
		i := slices.IndexFunc(all.Items, func(s client.Second) bool {
			return unanswered(s) && s.Link.Address != "" && strings.EqualFold(s.Change.Login, login)
		})
		if i < 0 {
			return refusal
		}
		waiting := a.Explain(refusal)
		waiting.Hint = fmt.Sprintf(a.T("Berikan tautan di atas kepada %s. Tautan berlaku sehari sejak dikonfirmasi, bersama kode dari orang kedua.",
			"Give the link above to %s. It works for a day after the confirmation, together with the second person's code."),
			format.Plain(all.Items[i].Name))
		if a.Output == "json" {
			writeErr := terminal.WriteJSON(a.Stdout, all.Items[i].Link)
			return errors.Join(waiting, writeErr)
		}
		_, err := fmt.Fprintln(a.Stdout, all.Items[i].Link.Address)
		return errors.Join(waiting, err)
	})
}

func (a Commands) secondState(s client.Second) string {
	switch {
	case !s.Refused.IsZero():
		return a.T("ditolak", "refused")
	case s.Code != "":
		return a.T("dikonfirmasi; kode untuk pemiliknya: ", "confirmed; code for its owner: ") + s.Code
	case !s.Used.IsZero():
		return a.T("dikonfirmasi dan dilaksanakan", "confirmed and done")
	case !s.Confirmed.IsZero() && s.AskedBy == "":
		return a.T("dikonfirmasi", "confirmed")
	case !s.Confirmed.IsZero():
		return a.T("dikonfirmasi, boleh dilakukan", "confirmed, may be done")
	}
	return a.T("menunggu", "waits")
}
