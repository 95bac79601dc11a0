package main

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

	"serasi/node/client"
)

func (a *app) secondVerb() *cobra.Command {
	return a.group("second", a.t("Jadi orang kedua untuk yang tidak boleh dilakukan admin IT sendirian", "Be the second person for what an admin IT may not do alone"),
		a.secondList(), a.secondAnswer("confirm", a.t("Konfirmasi; yang diminta langsung dilaksanakan", "Confirm; what was asked is then carried out")),
		a.secondAnswer("refuse", a.t("Tolak, atau tarik kembali permintaan sendiri", "Refuse, or take back what you asked")))
}

func (a *app) secondList() *cobra.Command {
	return &cobra.Command{
		Use:   "list",
		Args:  cobra.NoArgs,
		Short: a.t("Yang menunggu orang kedua, yang terbaru dahulu", "What waits for a second person, newest first"),
		RunE: a.asUser(func(ctx context.Context, c *client.Client, _ []string) error {
			all, err := c.ListSeconds(ctx)
			if err != nil {
				return err
			}
			var rows [][]string
			for _, s := range all.Items {
				if s.Link.Address != "" {
					a.tell(a.t("Tautan untuk %s: %s", "Link for %s: %s"), plainText(s.Name), s.Link.Address)
				}
				rows = append(rows, []string{s.ID, s.Act, cmp.Or(s.Name, s.About), s.Asker, when(s.Asked), a.secondState(s)})
			}
			columns := a.columns("ID|APA|UNTUK|DIMINTA OLEH|DIMINTA|KEADAAN", "ID|WHAT|FOR|ASKED BY|ASKED|STATE")
			return a.show(all, columns, rows)
		}),
	}
}

// secondAnswer answers the one with that id; without an id the only one that waits.
func (a *app) secondAnswer(answer, short string) *cobra.Command {
	var who login
	cmd := &cobra.Command{
		Use: answer + " [ID]", Args: cobra.MaximumNArgs(1), Short: short,
		RunE: func(cmd *cobra.Command, args []string) error {
			return a.asSecondPerson(cmd.Context(), who, func(c *client.Client) error {
				return a.answerSecond(cmd.Context(), c, strings.Join(args, ""), answer == "confirm")
			})
		},
	}
	a.loginFlags(cmd, &who)
	return cmd
}

// asSecondPerson asks who answers, because the terminal and its saved token belong to the IT admin.
// A script that names no login goes on using its token.
func (a *app) asSecondPerson(ctx context.Context, who login, do func(*client.Client) error) error {
	if who.name != "" || a.interactive() && !a.namesToken() {
		a.tell("%s", a.t("Siapa yang menjawab? Anda masuk hanya untuk perintah ini.", "Who answers? You are signed in for this command only."))
		return a.withSignIn(ctx, who, do)
	}
	c, err := a.signedIn()
	if err != nil {
		return err
	}
	return do(c)
}

func (a *app) answerSecond(ctx context.Context, c *client.Client, id string, confirm bool) error {
	s, err := a.chooseSecond(ctx, c, id)
	if err != nil {
		return err
	}
	if confirm && a.interactive() && !a.namesToken() {
		a.tellFacts(a.secondFacts(s))
		if err := a.confirm(a.t("ya", "yes"), a.t("Ini langsung dilaksanakan.", "This is carried out at once.")); err != nil {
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
		a.tell("%s", a.t("Berikan kodenya langsung kepada pemilik akun. Bersihkan layar sebelum admin IT kembali.",
			"Give the code to the account's owner in person. Clear the screen before the IT admin returns."))
	}
	outcome := []string{a.t("Keadaan", "State"), a.secondState(s), a.t("Kode untuk pemiliknya", "Code for its owner"), s.Code}
	return a.facts(s, append(a.secondFacts(s), outcome...)...)
}

func (a *app) secondFacts(s client.Second) []string {
	return []string{
		"Id", s.ID, a.t("Apa", "What"), s.Act, a.t("Untuk", "For"), cmp.Or(s.Name, s.About), "Login", s.Change.Login,
		a.t("Nama baru", "New name"), yesNo(s.Change.Name != s.Name, s.Change.Name, ""),
		a.t("Peran", "Roles"), strings.Join(s.Roles, ", "), "Unit", s.Change.Unit, a.t("Diminta oleh", "Asked by"), s.Asker,
	}
}

func unanswered(s client.Second) bool { return s.Confirmed.IsZero() && s.Refused.IsZero() }

// chooseSecond finds a request by the beginning of its id. If several fit, a person at the terminal picks one.
func (a *app) chooseSecond(ctx context.Context, c *client.Client, id string) (client.Second, error) {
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
	if len(found) > 1 && a.interactive() {
		for i, s := range found {
			a.tell("%d  %s: %s (%s)", i+1, s.Act, plainText(cmp.Or(s.Name, s.About)), when(s.Asked))
		}
		line, err := a.ask("id", a.t("Nomor berapa", "Which number"))
		if err != nil {
			return client.Second{}, err
		}
		if n, _ := strconv.Atoi(strings.TrimSpace(line)); n >= 1 && n <= len(found) {
			return found[n-1], nil
		}
	}
	return client.Second{}, &failure{
		code:  exitFailed,
		words: yesNo(found == nil && id == "", a.t("tidak ada yang menunggu", "nothing waits"), a.t("sebutkan yang mana", "say which one")),
		hint:  a.t("Lihat: ", "See: ") + a.command("second", "list"),
	}
}

// askOnce runs an act on the account with a login. If that waits for a second person and will open the
// account, it prints the link now, so that nobody has to come back for it.
func (a *app) askOnce(ctx context.Context, c *client.Client, login string, act func(*client.Client) error) error {
	return a.withStepUp(ctx, c, func(c *client.Client) error {
		refusal := act(c)
		if !client.IsStatus(refusal, http.StatusForbidden) || needsStepUp(refusal) {
			return refusal
		}
		all, _ := c.ListSeconds(ctx) // without the list there is only the refusal to tell
		i := slices.IndexFunc(all.Items, func(s client.Second) bool {
			return unanswered(s) && s.Link.Address != "" && strings.EqualFold(s.Change.Login, login)
		})
		if i < 0 {
			return refusal
		}
		waiting := a.explain(refusal)
		waiting.hint = fmt.Sprintf(a.t("Berikan tautan di atas kepada %s. Tautan berlaku sehari sejak dikonfirmasi, bersama kode dari orang kedua.",
			"Give the link above to %s. It works for a day after the confirmation, together with the second person's code."),
			plainText(all.Items[i].Name))
		if a.output == "json" {
			return errors.Join(waiting, writeJSON(a.stdout, all.Items[i].Link))
		}
		_, err := fmt.Fprintln(a.stdout, all.Items[i].Link.Address)
		return errors.Join(waiting, err)
	})
}

func (a *app) secondState(s client.Second) string {
	switch {
	case !s.Refused.IsZero():
		return a.t("ditolak", "refused")
	case s.Code != "":
		return a.t("dikonfirmasi; kode untuk pemiliknya: ", "confirmed; code for its owner: ") + s.Code
	case !s.Used.IsZero():
		return a.t("dikonfirmasi dan dilaksanakan", "confirmed and done")
	case !s.Confirmed.IsZero() && s.AskedBy == "":
		return a.t("dikonfirmasi", "confirmed")
	case !s.Confirmed.IsZero():
		return a.t("dikonfirmasi, boleh dilakukan", "confirmed, may be done")
	}
	return a.t("menunggu", "waits")
}
