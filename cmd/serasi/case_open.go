package main

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"serasi/node"
	"serasi/node/client"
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

func (a *app) intakeFlags(f *pflag.FlagSet, in *intake) {
	in.values = map[string]*string{}
	for _, c := range claimFlags {
		in.values[c.flag] = f.String(c.flag, "", a.t(c.id, c.en))
	}
	f.StringVar(&in.standing, "standing", "stated", "verified, documented, stated, estimated, recording, not known")
	f.StringVar(&in.source, "claim-source", "", a.t("menurut siapa: KTP, nenek, polisi", "who says so: KTP, grandmother, police"))
	f.StringArrayVar(&in.claims, "claim", nil, a.t("keterangan lain: JENIS=NILAI[;STATUS[;SUMBER]]", "another claim: KIND=VALUE[;STANDING[;SOURCE]]"))
	f.StringVar(&in.body.Urgency, "urgency", "", "24h, 3d, normal")
	f.StringVar(&in.body.Basis, "basis", "", "consent, contract, legal duty, vital interest, public task, legitimate interest")
	f.StringVar(&in.body.Need, "need", "", a.t("kebutuhan", "what the person needs"))
	f.StringVar(&in.body.Source, "source", "", a.t("cara masuk", "how the person came"))
	f.StringVar(&in.body.Alert, "alert", "", a.t("yang harus segera diketahui, misalnya kejang", "what must be known at once, such as seizures"))
	f.StringVar(&in.body.Mode, "mode", "", "SRP, SEP, OSS")
	f.StringVar(&in.body.Cluster, "cluster", "", a.t("klaster: ", "cluster: ")+node.Clusters())
	f.StringSliceVar(&in.body.PPKS, "ppks", nil, "01-26")
	f.StringSliceVar(&in.body.Ragam, "ragam", nil, "fisik, intelektual, mental, sensorik")
	f.StringSliceVar(&in.body.Secrecy, "secrecy", nil, "ABH, NAPZA, HIV, TPPO")
	f.StringVar(&in.body.Lead, "lead", "", a.t("nama atau id PJ kasus", "name or id of who leads the case"))
	f.StringVar(&in.body.Unit, "unit", "", a.t("unit kerja", "work unit"))
	f.BoolVar(&in.body.Unborn, "unborn", false, a.t("janin", "not yet born"))
	f.StringVar(&in.body.Mother, "mother", "", a.t("id kasus ibunya", "id of the mother's case"))
	f.StringVar(&in.body.Again, "again", "", a.t("id kasus lama orang yang sama", "id of an earlier case of the same person"))
	f.StringVar(&in.at, "at", "", a.t("kapan datang, mis. 2026-11-02T09:00:00+07:00", "when the person came, such as 2026-11-02T09:00:00+07:00"))
}

// claimsOf returns the claims that the flags make. If the node refuses one, the failure
// names the flag that it came from.
func (a *app) claimsOf(in intake) (list []client.ClaimInput, err error) {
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
			return nil, usage("--claim", "%q: %s", text, a.t("tulis JENIS=NILAI[;STATUS[;SUMBER]]", "write KIND=VALUE[;STANDING[;SOURCE]]"))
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
	a.fieldName = func(field string) string { return a.intakeFlag(field, flags) }
	return list, nil
}

func (a *app) caseOpen() *cobra.Command {
	var in intake
	cmd := &cobra.Command{
		Use: "open", Args: cobra.NoArgs,
		Short: a.t("Daftarkan orang dan buka kasus; tanpa NIK, tanpa jaringan pun bisa", "Register a person and open a case; works without NIK and network"),
		PreRunE: func(*cobra.Command, []string) (err error) {
			if err := a.need(&in.body.Urgency, "urgency", a.t("Urgensi (24h, 3d, normal)", "Urgency (24h, 3d, normal)")); err != nil {
				return err
			}
			if err := a.need(&in.body.Basis, "basis", a.t("Dasar pemrosesan (consent, vital interest, public task, ...)", "Basis (consent, vital interest, public task, ...)")); err != nil {
				return err
			}
			if in.body.Claims, err = a.claimsOf(in); err == nil {
				in.body.At, err = parseTime(a, "at", in.at)
			}
			return err
		},
		RunE: a.asUser(func(ctx context.Context, c *client.Client, _ []string) (err error) {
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
				a.tell("%s %s", a.t("Sudah diberi tahu:", "Told:"), plainText(strings.Join(names, ", ")))
			}
			err = a.showOverview(client.Overview{Case: out.Case, Person: out.Person}, nil)
			a.next("case", "note", out.Case.Number, "--text", "…")
			return err
		}),
	}
	a.intakeFlags(cmd.Flags(), &in)
	return cmd
}

func (a *app) warn(all []client.Warning) {
	for _, w := range all {
		a.tell("%s %s", a.paint(amber, a.t("Perhatikan:", "Note:")), plainText(w.Words))
		for _, id := range w.Cases {
			a.tell("  %s", a.command("case", "show", id))
		}
	}
}

// intakeFlag finds the flag of a claim that was refused by its number.
func (a *app) intakeFlag(field string, from []string) string {
	var n int
	if _, err := fmt.Sscanf(field, "body.claims[%d]", &n); err != nil {
		return a.flagOf(field)
	}
	if n < 0 || n >= len(from) {
		return field
	}
	if strings.HasSuffix(field, "].standing") {
		return from[n] + " (--standing)"
	}
	return from[n]
}

// parseTime reads a time with its zone, or a day.
func parseTime(a *app, flag, s string) (time.Time, error) {
	if s == "" {
		return time.Time{}, nil
	}
	if t, err := time.Parse(time.RFC3339, s); err == nil {
		return t, nil
	}
	if t, err := time.ParseInLocation("2006-01-02", s, time.Local); err == nil {
		return t, nil
	}
	return time.Time{}, usage("--"+flag, "%q: %s", s, a.t("tulis 2026-11-02 atau 2026-11-02T09:00:00+07:00", "write 2026-11-02 or 2026-11-02T09:00:00+07:00"))
}
