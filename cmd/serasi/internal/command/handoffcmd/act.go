package handoffcmd

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/referral"
)

// act is one step of a handoff, and which flags it has.
type act struct {
	name, id, en                           string
	reason, redirect, expected, conditions bool
}

// acts are the steps that only differ in what may be said with them. The node
// decides which of them is possible now.
var acts = []act{
	{name: "accept", id: "Terima", en: "Accept", conditions: true},
	{name: "decline", id: "Tolak, dengan kode alasan", en: "Decline, with a coded reason", reason: true},
	{name: "ask", id: "Minta kelengkapan", en: "Ask for more"},
	{name: "answer", id: "Jawab permintaan kelengkapan", en: "Answer what was asked"},
	{name: "wait", id: "Masukkan daftar tunggu", en: "Put on the waiting list", expected: true},
	{name: "redirect", id: "Alihkan ke balai lain", en: "Point to another balai", reason: true, redirect: true},
	{name: "withdraw", id: "Tarik rujukan", en: "Withdraw the offer", reason: true},
	{name: "depart", id: "Catat keberangkatan", en: "Record the departure"},
	{name: "cancel", id: "Minta pembatalan setelah diterima", en: "Ask to cancel after acceptance", reason: true},
	{name: "confirm-cancel", id: "Setujui pembatalan", en: "Confirm that it is cancelled"},
	{name: "start", id: "Mulai layanan rujukan", en: "Start the service of a referral"},
	{name: "hold", id: "Tunda layanan rujukan", en: "Put the service on hold"},
	{name: "report", id: "Laporkan hasil rujukan", en: "Report the outcome of a referral", reason: true},
	{name: "close", id: "Tutup rujukan setelah hasil dibaca", en: "Close a referral whose outcome was read"},
}

func (a Commands) handoffAct(x act) *cobra.Command {
	var in client.Said
	var expected string
	cmd := &cobra.Command{
		Use: x.name + " [HANDOFF]", Short: a.T(x.id, x.en), Args: cobra.MaximumNArgs(1),
		PreRunE: func(*cobra.Command, []string) (err error) {
			in.Expected, err = cli.ParseTime(a.App, "expected", expected)
			return err
		},
		RunE: a.act(x.name, &in),
	}
	f := cmd.Flags()
	f.StringVar(&in.Text, "text", "", a.T("pesan untuk balai lain (terenkripsi)", "message to the other balai (sealed)"))
	if x.reason {
		f.StringVar(&in.Reason, "reason", "", a.T("alasan: ", "reason: ")+domain.JoinCodes(referral.ActReasons(x.name)))
	}
	if x.redirect {
		f.StringVar(&in.Redirect, "redirect", "", a.T("kode balai yang disarankan", "code of the balai that may help"))
	}
	if x.expected {
		f.StringVar(&expected, "expected", "", a.T("perkiraan tanggal tersedia", "when a place may come free"))
	}
	if x.conditions {
		f.BoolVar(&in.Conditional, "conditional", false, a.T("bersyarat; syaratnya di --text", "with conditions, which --text names"))
	}
	a.addFamilyFlags(cmd, x.name, &in)
	return cmd
}

// act takes one step of a handoff. Without an argument it takes the only handoff that
// waits for that step here.
func (a Commands) act(step string, in *client.Said) cli.RunFunc {
	return a.actWith(step, func(ctx context.Context, c *client.Client, id string) (client.Handoff, error) {
		return c.ActOnHandoff(ctx, id, step, *in)
	})
}

func (a Commands) actWith(step string, take func(ctx context.Context, c *client.Client, id string) (client.Handoff, error)) cli.RunFunc {
	return a.AsUser(func(ctx context.Context, c *client.Client, args []string) (err error) {
		var id string
		if len(args) > 0 {
			id, err = a.handoffID(ctx, c, args[0])
		} else {
			id, err = a.handoffWaitingFor(ctx, c, step)
		}
		if err != nil {
			return err
		}
		a.FieldName = func(field string) string {
			if key, ok := strings.CutPrefix(field, "body.form."); ok {
				return "--record " + key
			}
			return a.FlagOf(field)
		}
		return a.showHandoff(take(ctx, c, id))
	})
}

// onItsWay is how long a step waits for the handoff that it is for: what was offered a
// moment ago at the other balai is still on its way.
const onItsWay = 20 * time.Second

// handoffWaitingFor finds the only handoff that can take a step now.
func (a Commands) handoffWaitingFor(ctx context.Context, c *client.Client, step string) (string, error) {
	hint := a.CommandLine("handoff", "list")
	late := &exit.Error{
		Code:    exit.Failed,
		Message: a.T("tidak ada serah terima yang menunggu langkah ini", "no handoff waits for this step"),
		Hint:    hint,
	}
	var found []string
	told := false
	err := poll.Every(ctx, 500*time.Millisecond, onItsWay, late, func() (bool, error) {
		p, err := c.ListHandoffs(ctx, client.ListHandoffsQuery{State: "open", Limit: new(100)})
		for _, h := range p.Items {
			if slices.Contains(h.Actions, step) {
				found = append(found, h.ID)
			}
		}
		if err == nil && len(found) == 0 && !told {
			a.Tell("%s", a.T("Belum ada yang menunggu langkah ini; ditunggu sebentar…", "Nothing waits for this step yet; waiting a moment…"))
			told = true
		}
		return len(found) > 0, err
	})
	if len(found) > 1 {
		words := fmt.Sprintf(a.T("ada %d yang dapat begitu; sebut salah satu", "%d can take this step; name one"), len(found))
		return "", &exit.Error{Code: exit.Usage, Message: "HANDOFF: " + words, Details: found, Hint: hint}
	}
	return cmp.Or(found...), err
}

// handoffReceive is the step at which custody moves; it carries the handover
// record (BAST).
func (a Commands) handoffReceive() *cobra.Command {
	in := client.Said{Form: map[string]string{}}
	var record []string
	cmd := &cobra.Command{
		Use: "receive [HANDOFF]", Args: cobra.MaximumNArgs(1),
		Short: a.T("Terima orang dan berkasnya: tanggung jawab pindah ke sini", "Receive the person and the file: responsibility moves here"),
		PreRunE: func(*cobra.Command, []string) error {
			for _, r := range record {
				key, value, ok := strings.Cut(r, "=")
				if !ok || key == "" {
					return exit.Usagef("--record", "%q: %s", format.Plain(r), a.T("tulis BAGIAN=ISI", "write FIELD=TEXT"))
				}
				in.Form[key] = value
			}
			return nil
		},
		RunE: a.act("receive", &in),
	}
	f := cmd.Flags()
	f.StringVar(&in.Text, "text", "", a.T("pesan untuk balai pengirim", "message to the sender"))
	f.StringArrayVar(&record, "record", nil, a.T("bagian BAST: time, place, handedBy, receivedBy, condition, belongings, documents, medicines, notes, witness",
		"field of the record: time, place, handedBy, receivedBy, condition, belongings, documents, medicines, notes, witness"))
	return cmd
}
