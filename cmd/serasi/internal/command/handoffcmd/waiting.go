package handoffcmd

import (
	"context"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/web/i18n"
)

func (a Commands) handoffWaiting() *cobra.Command {
	var q client.ListOpenHandoffsQuery
	short := a.T("Untuk admin IT: tahap, lama, dan sebab tiap serah terima", "For IT admins: stage, age and cause of each open referral")
	cmd := a.SignedInCommand("waiting", short, func(ctx context.Context, c *client.Client, _ []string) error {
		p, err := c.ListOpenHandoffs(ctx, q)
		if err != nil {
			return err
		}
		var rows [][]string
		for _, h := range p.Items {
			other := format.Either(h.Box == "in", a.T("dari ", "from "), a.T("ke ", "to ")) + h.BalaiName
			stage := a.stageOf(client.Handoff{Stage: h.Stage})
			age := time.Duration(h.Age) * time.Second
			h.Outage.Cause = h.Cause
			rows = append(rows, []string{format.Prefix(h.ID, 8), other, stage, age.String(), a.outageWords(h.BalaiName, h.Outage)})
		}
		return a.ShowPage(p, p.Next, a.Columns("ID|BALAI|TAHAP|LAMA|SEBAB", "ID|BALAI|STAGE|AGE|CAUSE"), rows)
	})
	a.CursorFlag(cmd, &q.Cursor)
	return cmd
}

// outageWords are empty if there is no outage.
func (a Commands) outageWords(balai string, o client.Outage) string {
	if o.Cause == "" {
		return ""
	}
	text := causeWords(a.Language(), o.Cause, balai, a.Time(o.Since))
	if o.Phone != "" {
		text += a.T(" Telepon piket: ", " Duty phone: ") + o.Phone
	}
	return text
}

// warnOfOutage says before an offer that it will wait. It asks nothing, so that scripts run on.
func (a Commands) warnOfOutage(ctx context.Context, c *client.Client, to string) {
	found, _ := c.Directory(ctx, client.DirectoryQuery{Q: to}) // the offer must not fail for want of a warning
	for _, b := range found.Items {
		if strings.EqualFold(b.Profile.Code, to) && b.Outage.Cause != "" {
			a.Tell(a.T("Rujukan ini akan menunggu; untuk keadaan darurat, telepon dahulu. %s",
				"This referral will wait; in an emergency, phone first. %s"), format.Plain(a.outageWords(b.Profile.Name, b.Outage)))
		}
	}
}

// causeWords says what a handoff with a balai waits for, as the pages do. since may be empty.
func causeWords(l domain.Language, cause, balai, since string) string {
	books, err := i18n.OpenWithUnit(time.Local, l.Unit())
	if err != nil {
		return cause
	}
	return i18n.Cause(i18n.With(context.Background(), books[l.Base()]), referral.Cause(cause), balai, since)
}
