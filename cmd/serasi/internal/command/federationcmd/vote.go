package federationcmd

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/node/client"
	"serasi/node/cluster/membership"
	"serasi/node/cluster/officer"
)

// vote is how a decision reaches the officers: by a request file, with a key that is here, or with a
// signature that was made elsewhere.
type vote struct {
	request, officer, pass, signature, motionOut, fingerprint string
	dry                                                       bool
	names                                                     []string // signed, of officers who are not in the council yet
}

func (a Commands) officerFlags(cmd *cobra.Command, v *vote) {
	a.requestFlag(cmd, &v.request)
	cmd.Flags().StringVar(&v.officer, "officer", "", a.T("berkas kunci admin pusat", "file of the officer key"))
	cmd.Flags().StringVar(&v.pass, "passphrase-file", "", a.T("berkas sandinya; - untuk stdin", "file of its passphrase; - for stdin"))
	cmd.PreRunE = func(*cobra.Command, []string) error {
		if v.request != "" && cmp.Or(v.officer, v.signature, v.motionOut) != "" {
			return exit.Usagef("--request", "%s", a.T("tidak bersama --officer, --signature atau --motion-out",
				"not together with --officer, --signature or --motion-out"))
		}
		return nil
	}
}

func (a Commands) voteFlags(cmd *cobra.Command, v *vote) {
	a.officerFlags(cmd, v)
	f := cmd.Flags()
	f.StringVar(&v.signature, "signature", "", a.T("berkas dari serasi officer sign, di tempat --officer", "file from serasi officer sign, in place of --officer"))
	f.StringVar(&v.motionOut, "motion-out", "",
		a.T("seperti --request, untuk admin pusat dengan program lama", "like --request, for officers with an earlier program"))
	a.DryRunFlag(cmd, &v.dry)
}

// decide fetches what is to be decided, shows what follows from it, lets the
// officer confirm and sign it, and hands the signature in.
func (a Commands) decide(ctx context.Context, m client.Matter, v vote) error {
	if v.officer != "" && v.signature != "" {
		return exit.Usagef("--signature", "%s", a.T("tidak bersama --officer: satu tanda tangan sekali jalan", "not together with --officer: one signature at a time"))
	}
	c, err := a.UserOrRootClient(ctx)
	if f := exit.AsUnreachable(err); f != nil && v.officer != "" {
		f.Details = append(f.Details, a.T("Di laptop admin pusat: minta berkas --request dari sebuah balai, lalu serasi officer sign FILE",
			"On an officer's laptop: get a --request file from a balai, then serasi officer sign FILE"))
	}
	if err != nil {
		return err
	}
	a.FieldName = a.matterFlag
	motion, err := a.motion(ctx, c, m)
	if client.IsStatus(err, http.StatusConflict) && isInForce(ctx, c, m, v.fingerprint) {
		a.TellDone("%s", a.T("Keputusan itu sudah berlaku.", "That decision is in force already."))
		return nil
	}
	if err != nil {
		return err
	}
	request, err := motionRequest(ctx, c, motion)
	if err != nil {
		return err
	}
	request.Names = append(request.Names, v.names...)
	if v.request != "" && !v.dry {
		a.previewEffect(motion)
		return a.thenSubmit(a.writeRequest(request, v.request))
	}
	description, err := request.Describe(a.Lang)
	if err != nil {
		return err
	}
	a.Tell("%s", strings.Join(description.Lines, "\n"))
	a.previewEffect(motion)
	if v.dry || v.motionOut != "" {
		return a.exportMotion(motion, v)
	}
	if motion.Act == "activate" {
		err = a.compareFingerprint(motion, v)
	} else {
		err = a.Confirm(description.Word, a.T("Setuju?", "Do you agree?"))
	}
	if err != nil {
		return err
	}
	sig, err := a.signature(motion, v)
	if err != nil {
		return err
	}
	if err := a.submitSignature(ctx, c, motion, sig); err != nil {
		return err
	}
	a.shareNames(ctx, c, officer.FindNames(v.names...))
	return nil
}

// motionRequest returns the request for motions, without what the node only says beside the signed bytes.
func motionRequest(ctx context.Context, c *client.Client, motions ...membership.Motion) (officer.Request, error) {
	request, err := newRequest(ctx, c)
	for _, m := range motions {
		m.Effect, m.Standing, m.Have = nil, "", 0
		request.Motions = append(request.Motions, m)
	}
	return request, err
}

// motion asks the node for a motion and checks it against the request and against the bytes
// to be signed.
func (a Commands) motion(ctx context.Context, c *client.Client, m client.Matter) (motion membership.Motion, err error) {
	if motion, err = cli.Convert[membership.Motion](c.PrepareMotion(ctx, m)); err != nil {
		return motion, err
	}
	if motion.Act != m.Act || string(motion.Code) != m.Code || !SameTerms(m, motion) {
		return motion, exit.New(a.T("server memberi keputusan lain dari yang diminta", "the node gave out another motion than was asked for"))
	}
	return motion, officer.CheckMotion(motion)
}

// SameTerms reports whether the node left what was asked for as it was. It may
// only add to what a council leaves open, and the time of a void's event.
func SameTerms(m client.Matter, motion membership.Motion) bool {
	if m.Terms == nil || motion.Terms == nil {
		return m.Terms == nil
	}
	if asked, got := m.Terms, motion.Terms; m.Act == "council" {
		set := func(keys []string) []string { return slices.Compact(slices.Sorted(slices.Values(keys))) }
		return (len(asked.Officers) == 0 || slices.Equal(set(asked.Officers), set(got.Officers))) &&
			(asked.K == 0 || asked.K == got.K) && (asked.Seats == 0 || asked.Seats == got.Seats)
	}
	if m.Act == "void" {
		return m.Terms.Event == motion.Terms.Event
	}
	want, err1 := json.Marshal(m.Terms)
	got, err2 := json.Marshal(motion.Terms)
	return err1 == nil && err2 == nil && string(want) == string(got)
}

func (a Commands) exportMotion(m membership.Motion, v vote) error {
	if v.motionOut != "" {
		if err := a.writeMotion(m, v.motionOut); err != nil {
			return err
		}
		a.SuggestNext("officer", "sign", v.motionOut)
	}
	a.TellUnchanged()
	return nil
}

// writeMotion writes a motion for an officer elsewhere, and shows the fingerprint that
// the officer will see.
func (a Commands) writeMotion(m membership.Motion, file string) error {
	m.Standing = "" // it may change before the officer reads the file
	b, err := json.MarshalIndent(m, "", "  ")
	if err == nil {
		err = files.Write(file, append(b, '\n'), 0o644)
	}
	if err != nil {
		return exit.Usagef("--motion-out", "%s", exit.Reason(err))
	}
	a.Tell(a.T("Kode verifikasinya; admin pusat melihat yang sama dan membandingkannya lewat telepon:\n  %s",
		"Its fingerprint; the officer sees the same and compares it by phone:\n  %s"),
		a.Paint(terminal.Bold, m.Fingerprint()))
	return nil
}

func (a Commands) signature(m membership.Motion, v vote) (s membership.Signature, err error) {
	if v.signature != "" {
		found, err := a.signaturesOn(m, v.signature)
		if err != nil {
			return s, err
		}
		if len(found) != 1 {
			return s, exit.Usagef("--signature", "%s", a.T("harus berisi satu tanda tangan atas keputusan ini", "must have one signature on this motion"))
		}
		return found[0], nil
	}
	key, err := a.signingKey(v)
	if err != nil {
		return s, err
	}
	return key.SignMotion(m)
}

func (a Commands) signingKey(v vote) (key officer.Key, err error) {
	if err := a.Need(&v.officer, "officer", a.T("Berkas kunci admin pusat", "File of the officer key")); err != nil {
		return key, err
	}
	return a.officerTerminal().OpenKey(v.officer, "--officer", v.pass)
}

func (a Commands) submitSignature(ctx context.Context, c *client.Client, m membership.Motion, sig membership.Signature) error {
	terms, err := cli.Convert[*client.MotionTerms](m.Terms, nil)
	if err != nil {
		return err
	}
	in := client.SignMotionInput{Act: m.Act, Code: string(m.Code), Terms: terms, Signature: client.Signature(sig)}
	d, err := c.SignMotion(ctx, in)
	if err != nil {
		return err
	}
	err = a.Facts(d, a.T("Keputusan", "Motion"), d.Act, "Balai", d.Code, a.T("Tanda tangan", "Signatures"), fmt.Sprintf("%d / %d", d.Have, d.Need),
		a.T("Status", "Standing"), d.Standing)
	if m.Act == "switch" {
		a.tellOfSwitch(d.Needless, d.Unchecked)
	}
	if !d.Done {
		a.Tell(a.T("Perlu %d tanda tangan lagi: admin pusat lain menjalankan perintah yang sama di server mana pun.", "%d more signatures are needed: other officers run the same command at any node."), d.Need-d.Have)
	} else if m.Code != "" {
		a.SuggestNext("member", "list")
	} else {
		a.SuggestNext("federation")
	}
	return err
}

// previewEffect shows what follows from a motion, as far as the node can tell.
func (a Commands) previewEffect(m membership.Motion) {
	defer a.warnOfRisk(m)
	e := m.Effect
	// For a newcomer only the fingerprint matters. With -o json only the decision is written.
	if e == nil || m.Act == "activate" || a.Output == "json" {
		return
	}
	a.TellFacts(a.effect(*e))
	var unchecked []string
	for _, code := range e.Unchecked {
		unchecked = append(unchecked, string(code))
	}
	a.tellOfSwitch(e.Needless, unchecked)
	if m.Act == "seat" && e.After.Voters < e.Seats {
		words := a.T("Bila balai lain bergabung, server inti bertambah otomatis, sampai %d. Untuk mencegahnya: serasi council --seats N",
			"If more balai join, the voters grow by themselves, to %d at most. To prevent that: serasi council --seats N")
		a.Tell("%s", a.Paint(terminal.Amber, fmt.Sprintf(words, e.Seats)))
	}
	losesLastSpare := e.After.Bears == 0 && e.Before.Bears > 0
	if losesLastSpare && e.Risk == "" {
		a.Tell("%s", a.Paint(terminal.Amber,
			a.T("Sesudah itu satu server inti yang hilang menghentikan sinkronisasi.", "After it the loss of one voter stops the ledger.")))
	}
}

// warnOfRisk says if a motion can leave the ledger without a majority.
func (a Commands) warnOfRisk(m membership.Motion) {
	if warning := m.Warning(); warning != "" {
		a.Tell("%s", a.Paint(terminal.Red, format.Plain(a.Translate(warning))))
	}
}

func (a Commands) effect(e membership.Effect) []string {
	quorum := func(q membership.Quorum) string {
		return fmt.Sprintf(a.T("%d dari %d harus ada; %d terhubung, boleh hilang %d", "%d of %d must be there; %d heard, %d may be lost"),
			q.Needed, q.Voters, q.Heard, q.Bears)
	}
	facts := []string{a.T("Sekarang", "Now"), quorum(e.Before)}
	if e.Before != e.After {
		facts = append(facts, a.T("Sesudahnya", "After"), quorum(e.After))
	}
	return append(facts,
		a.T("Menjadi server inti", "Gain a vote"), format.List(e.Gain), a.T("Tidak lagi menjadi server inti", "Lose it"), format.List(e.Lose),
		a.T("Tidak terhubung", "Not heard"), format.List(e.Silent),
		a.T("Kasus yang dipegangnya", "Cases it answers for"), format.IfPositive(e.Cases),
		a.T("Rujukan berjalan", "Handoffs under way"), format.IfPositive(e.Handoffs))
}

// matterFlag returns the flag or argument that filled a field of a motion.
func (a Commands) matterFlag(field string) string {
	field = strings.TrimPrefix(strings.TrimPrefix(field, "body."), "terms.")
	switch {
	case field == "code" || field == "path.code":
		return "CODE"
	case strings.HasPrefix(field, "voters"):
		return "CODE..."
	case field == "successor":
		return "SUCCESSOR"
	case strings.HasPrefix(field, "officers"):
		return "--officer-key"
	case field == "event":
		return "EVENT"
	case field == "version":
		return "VERSION"
	}
	return a.FlagOf(field)
}
