package casecmd

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/office/importexport"
)

// claimFlags are the kinds of claim that have a flag of their own.
var claimFlags = []struct{ flag, kind, id, en string }{
	{"name", "name", "nama", "name"},
	{"alias", "alias", "nama panggilan", "nickname"},
	{"nik", "nik", "NIK", "NIK"},
	{"born", "born", "lahir: 2015-08-17, 2015-08, 2015 atau 2013..2017", "born: 2015-08-17, 2015-08, 2015 or 2013..2017"},
	{"sex", "sex", "L, P atau unknown", "L, P or unknown"},
	{"mother-name", "mother", "nama ibu kandung", "name of the mother"},
	{"region", "region", "kabupaten atau kota asal, mis. Kota Magelang", "kabupaten or kota of origin, such as Kota Magelang"},
	{"domicile", "domicile", "tempat tinggal", "where the person lives"},
	{"marks", "marks", "ciri-ciri", "distinguishing marks"},
	{"found", "found", "tempat dan waktu ditemukan", "place and time found"},
}

// intake is what the flags of case open say.
type intake struct {
	values           map[string]*string // of claimFlags
	standing, source string             // of all of them
	claims           []string           // KIND=VALUE[;STANDING[;SOURCE]]

	at   string
	body client.IntakeInput
}

func (a Commands) intakeFlags(f *pflag.FlagSet, in *intake) {
	in.values = map[string]*string{}
	for _, c := range claimFlags {
		in.values[c.flag] = f.String(c.flag, "", a.T(c.id, c.en))
	}
	f.StringVar(&in.standing, "standing", "stated", "verified, documented, stated, estimated, recording, not known")
	f.StringVar(&in.source, "claim-source", "", a.T("menurut siapa: KTP, nenek, polisi", "who says so: KTP, grandmother, police"))
	f.StringArrayVar(&in.claims, "claim", nil, a.T("keterangan lain: JENIS=NILAI[;STATUS[;SUMBER]]", "another claim: KIND=VALUE[;STANDING[;SOURCE]]"))
	f.StringVar(&in.body.Urgency, "urgency", "", "24h, 3d, normal")
	f.StringVar(&in.body.Basis, "basis", "", "consent, contract, legal duty, vital interest, public task, legitimate interest")
	f.StringVar(&in.body.Need, "need", "", a.T("kebutuhan", "what the person needs"))
	f.StringVar(&in.body.Source, "source", "", a.T("cara masuk", "how the person came"))
	f.StringVar(&in.body.Alert, "alert", "", a.T("yang harus segera diketahui, misalnya kejang", "what must be known at once, such as seizures"))
	f.StringVar(&in.body.Mode, "mode", "", "SRP, SEP, OSS")
	f.StringVar(&in.body.Cluster, "cluster", "", a.T("klaster: ", "cluster: ")+domain.JoinCodes(importexport.ClusterNames(time.Now())))
	f.StringSliceVar(&in.body.PPKS, "ppks", nil, "01-26")
	f.StringSliceVar(&in.body.Ragam, "ragam", nil, "fisik, intelektual, mental, sensorik")
	f.StringSliceVar(&in.body.Secrecy, "secrecy", nil, "ABH, NAPZA, HIV, TPPO")
	f.StringVar(&in.body.Lead, "lead", "", a.T("nama atau id PJ kasus", "name or id of who leads the case"))
	f.StringVar(&in.body.Unit, "unit", "", a.T("unit kerja", "work unit"))
	f.BoolVar(&in.body.Unborn, "unborn", false, a.T("janin", "not yet born"))
	f.StringVar(&in.body.Mother, "mother", "", a.T("id kasus ibunya", "id of the mother's case"))
	f.StringVar(&in.body.Again, "again", "", a.T("id kasus lama orang yang sama", "id of an earlier case of the same person"))
	f.StringVar(&in.at, "at", "", a.T("kapan datang, mis. 2026-11-02T09:00:00+07:00", "when the person came, such as 2026-11-02T09:00:00+07:00"))
}

// claimsOf returns the claims that the flags make. If the node refuses one, the failure
// names the flag that it came from.
func (a Commands) claimsOf(in intake) (list []client.ClaimInput, err error) {
	var flags []string
	for _, c := range claimFlags {
		if v := in.values[c.flag]; v != nil && *v != "" {
			list = append(list, client.ClaimInput{Kind: c.kind, Value: *v, Standing: in.standing, Source: in.source})
			flags = append(flags, "--"+c.flag)
		}
	}
	for _, text := range in.claims {
		kind, rest, ok := strings.Cut(text, "=")
		if !ok || kind == "" {
			return nil, exit.Usagef("--claim", "%q: %s", text, a.T("tulis JENIS=NILAI[;STATUS[;SUMBER]]", "write KIND=VALUE[;STANDING[;SOURCE]]"))
		}
		part := append(strings.SplitN(rest, ";", 3), "", "")
		list = append(list, client.ClaimInput{
			Kind:     kind,
			Value:    part[0],
			Standing: cmp.Or(part[1], in.standing),
			Source:   part[2],
		})
		flags = append(flags, "--claim "+kind)
	}
	a.FieldName = func(field string) string { return a.intakeFlag(field, flags) }
	return list, nil
}

func (a Commands) caseOpen() *cobra.Command {
	var in intake
	cmd := &cobra.Command{
		Use: "open", Args: cobra.NoArgs,
		Short: a.T("Daftarkan orang dan buka kasus; tanpa NIK, tanpa jaringan pun bisa", "Register a person and open a case; works without NIK and network"),
		PreRunE: func(*cobra.Command, []string) (err error) {
			if err := a.Need(&in.body.Urgency, "urgency", a.T("Urgensi (24h, 3d, normal)", "Urgency (24h, 3d, normal)")); err != nil {
				return err
			}
			if err := a.Need(&in.body.Basis, "basis", a.T("Dasar pemrosesan (consent, vital interest, public task, ...)", "Basis (consent, vital interest, public task, ...)")); err != nil {
				return err
			}
			if in.body.Claims, err = a.claimsOf(in); err == nil {
				in.body.At, err = cli.ParseTime(a.App, "at", in.at)
			}
			return err
		},
		RunE: a.AsUser(func(ctx context.Context, c *client.Client, _ []string) (err error) {
			if in.body.Lead, err = a.colleague(ctx, c, in.body.Lead); err != nil {
				return err
			}
			out, err := c.OpenCase(ctx, in.body)
			if err != nil {
				return err
			}
			a.warn(out.Warnings)
			if len(out.Told) > 0 {
				var names []string
				for _, c := range out.Told {
					names = append(names, c.Name)
				}
				a.Tell("%s %s", a.T("Sudah diberi tahu:", "Told:"), format.Plain(strings.Join(names, ", ")))
			}
			err = a.showOverview(ctx, c, client.Overview{Case: out.Case, Person: out.Person})
			a.suggestNote(ctx, c, out.Case)
			return err
		}),
	}
	a.intakeFlags(cmd.Flags(), &in)
	return cmd
}

// suggestNote speaks only to the lead of the case. Others who register people, such as the head, may write no notes.
func (a Commands) suggestNote(ctx context.Context, c *client.Client, opened client.Case) {
	me, err := c.Me(ctx)
	if err != nil {
		return // the case is open all the same
	}
	if me.User == opened.Lead {
		a.SuggestNext("case", "note", opened.Number, "--text", "…")
	}
}

func (a Commands) warn(all []client.Warning) {
	for _, w := range all {
		a.Tell("%s %s", a.Paint(terminal.Amber, a.T("Perhatikan:", "Note:")), format.Plain(w.Words))
		for _, id := range w.Cases {
			a.Tell("  %s", a.CommandLine("case", "show", id))
		}
	}
}

// intakeFlag finds the flag of a claim that was refused by its number.
func (a Commands) intakeFlag(field string, from []string) string {
	var n int
	if _, err := fmt.Sscanf(field, "body.claims[%d]", &n); err != nil {
		return a.FlagOf(field)
	}
	if n < 0 || n >= len(from) {
		return field
	}
	if strings.HasSuffix(field, "].standing") {
		return from[n] + " (--standing)"
	}
	return from[n]
}
