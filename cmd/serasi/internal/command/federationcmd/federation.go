package federationcmd

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/node/client"
	"serasi/node/cluster/membership"
)

// What officers decide about the federation as a whole, a command each. All of
// them show what follows before anything is signed.

func (a Commands) FederationCommand() *cobra.Command {
	return &cobra.Command{
		Use: "federation", Args: cobra.NoArgs,
		Short: a.T("Siapa memutuskan, server inti, versi yang berlaku", "Show the federation officers, the voters and the ledger version"),
		RunE: a.AsStatusReader(func(ctx context.Context, c *client.Client, _ []string) error {
			if err := a.showFederation(c.Federation(ctx)); err != nil || a.Output == "json" {
				return err
			}
			return a.showPrograms(ctx, c)
		}),
	}
}

func (a Commands) showFederation(r client.Realm, err error) error {
	if err != nil {
		return err
	}
	err = a.Facts(r,
		a.T("Federasi", "Federation"), r.ID,
		a.T("Versi berlaku", "Version in force"), fmt.Sprintf(a.T("%d; program ini mengenal sampai %d", "%d; this program knows up to %d"), r.Version, r.Knows),
		a.T("Petugas", "Officers"), fmt.Sprintf(a.T("%d dari %d memutuskan", "%d of %d decide"), r.K, len(r.Officers)),
		a.T("Kode verifikasi dewan", "Council fingerprint"), councilOfRealm(r).Fingerprint(),
		a.T("Server inti", "Voters"), a.votersWords(r), a.T("Jumlah server inti", "Seats"), format.Number(r.Seats),
		a.T("Mayoritas", "Majority"), fmt.Sprintf(a.T("%d dari %d harus ada; %d terhubung, boleh hilang %d",
			"%d of %d must be there; %d heard, %d may be lost"), r.Quorum.Needed, r.Quorum.Voters, r.Quorum.Heard, r.Quorum.Bears))
	if err != nil || a.Output == "json" {
		return err
	}
	var rows [][]string
	names := map[string]string{}
	for _, o := range r.Officers {
		names[o.ID] = o.Name
		rows = append(rows, []string{o.ID, "serasi-officer-public-1:" + o.Public, o.Name})
	}
	if err := a.Table(a.Columns("ADMIN PUSAT|KUNCI PUBLIK|NAMA", "OFFICER|PUBLIC KEY|NAME"), rows); err != nil || len(r.Open) == 0 {
		return err
	}
	rows = nil
	for _, m := range r.Open {
		var signers []string
		for _, id := range m.Signed {
			signers = append(signers, strings.TrimSpace(id+" "+names[id]))
		}
		rows = append(rows, []string{m.Act, m.Subject, fmt.Sprintf("%d / %d", len(m.Signed), m.Need), strings.Join(signers, " ")})
	}
	return a.Table(a.Columns("KEPUTUSAN|TENTANG|TANDA TANGAN|OLEH", "MOTION|ABOUT|SIGNATURES|BY"), rows)
}

func (a Commands) showPrograms(ctx context.Context, c *client.Client) error {
	members, err := c.ListMembers(ctx)
	if err != nil {
		return err
	}
	var rows [][]string
	for _, m := range members.Items {
		if m.Standing != "active" && m.Standing != "suspended" {
			continue
		}
		program := cmp.Or(format.Plain(m.Version), a.T("tidak diketahui", "unknown"))
		rows = append(rows, []string{m.Code, program, format.Either(m.Reachable, a.T("ya", "yes"), a.T("tidak", "no"))})
	}
	return a.Table(a.Columns("BALAI|PROGRAM (LAPORAN TERAKHIR)|TERHUBUNG", "BALAI|PROGRAM (LAST REPORTED)|CONNECTED"), rows)
}

func (a Commands) VotersCommand() *cobra.Command {
	var v vote
	cmd := &cobra.Command{
		Use: "voters [CODE...]", Args: cobra.ArbitraryArgs,
		Short: a.T("Daftar server inti; dengan kode-kode balai: ubah (k admin pusat)",
			"List the Raft voters; with codes, change them (federation officers decide)"),
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 {
				return a.AsUser(a.showVoters)(cmd, args)
			}
			return a.decide(cmd.Context(), client.Matter{Act: "seat", Terms: &client.MotionTerms{Voters: args}}, v)
		},
	}
	a.voteFlags(cmd, &v)
	return cmd
}

func (a Commands) showVoters(ctx context.Context, c *client.Client, _ []string) error {
	r, err := c.Federation(ctx)
	if err != nil {
		return err
	}
	defer a.TellNextVoters(r.NextVoters)
	answer := struct {
		client.Quorum
		NextVoters []client.NextVoter `json:"nextVoters,omitempty"`
	}{r.Quorum, r.NextVoters}
	return a.Facts(answer, a.T("Server inti", "Voters"), a.votersWords(r), a.T("Harus ada", "Must be there"),
		format.Number(r.Quorum.Needed),
		a.T("Terhubung", "Heard"), format.Number(r.Quorum.Heard), a.T("Boleh hilang", "May be lost"), format.Number(r.Quorum.Bears))
}

// votersWords lists the ledger's voters, and those that the majority is counted of if they are others.
func (a Commands) votersWords(r client.Realm) string {
	if len(r.Counted) == 0 || slices.Equal(r.Counted, r.Voters) {
		return format.List(r.Voters)
	}
	return fmt.Sprintf(a.T("%s; yang dihitung sekarang: %s", "%s; counted now: %s"), format.List(r.Voters), format.List(r.Counted))
}

func (a Commands) SwitchCommand() *cobra.Command {
	var v vote
	var without []string
	cmd := &cobra.Command{
		Use: "switch VERSION", Args: cobra.ExactArgs(1),
		Short: a.T("Berlakukan versi catatan antarbalai yang baru, setelah semua server dimutakhirkan (k admin pusat)", "Activate a new ledger version after all nodes are upgraded (federation officers decide)"),
		RunE: func(cmd *cobra.Command, args []string) error {
			n, err := strconv.Atoi(args[0])
			if err != nil || n < 1 {
				return exit.Usagef("VERSION", "%s", a.T("harus angka", "must be a number"))
			}
			return a.decide(cmd.Context(), client.Matter{Act: "switch", Terms: &client.MotionTerms{Version: n, Without: without}}, v)
		},
	}
	a.voteFlags(cmd, &v)
	cmd.Flags().StringSliceVar(&without, "without", nil,
		a.T("balai yang sudah hilang, yang rilis lamanya tidak ditunggu", "a balai that is gone, whose old release is not waited for"))
	return cmd
}

// tellOfSwitch says what the node could not check before a switch, or that there is nothing to switch.
func (a Commands) tellOfSwitch(needless bool, unchecked []string) {
	if needless {
		a.Tell("%s", a.T("Versi ini sudah berlaku sejak federasi didirikan. Tidak ada yang berubah.",
			"This version has been in force since the federation was founded. Nothing changes."))
	}
	if len(unchecked) == 0 {
		return
	}
	warning := a.T("Belum pasti dapat mengikuti versi ini: %s. Balai itu tidak menjawab, atau programnya bukan rilis yang dikenal.",
		"Not confirmed to follow this version: %s. They do not answer, or their program is no known release.")
	a.Tell("%s", a.Paint(terminal.Amber, fmt.Sprintf(warning, format.Plain(format.List(unchecked)))))
	a.Tell("%s", a.T("Telepon mereka, dan minta hasil serasi version.", "Phone them, and ask what serasi version shows."))
}

func (a Commands) memberSuccessor() *cobra.Command {
	var v vote
	cmd := &cobra.Command{
		Use: "successor CODE SUCCESSOR", Args: cobra.ExactArgs(2),
		Short: a.T("CODE melebur ke, atau berganti nama menjadi, SUCCESSOR (k admin pusat)",
			"CODE becomes part of, or is now called, SUCCESSOR (federation officers decide)"),
		RunE: func(cmd *cobra.Command, args []string) error {
			m := client.Matter{Act: "succeed", Code: args[0], Terms: &client.MotionTerms{Successor: args[1]}}
			return a.decide(cmd.Context(), m, v)
		},
	}
	a.voteFlags(cmd, &v)
	return cmd
}

// reassignFlags is what is to become of the cases of a balai that is gone.
type reassignFlags struct {
	vote
	to, one    string
	evenIfSeen bool
}

func (a Commands) ReassignCommand() *cobra.Command {
	var h reassignFlags
	cmd := &cobra.Command{
		Use: "reassign CODE", Args: cobra.ExactArgs(1),
		Short: a.T("Balai CODE hilang untuk selamanya: berikan kasusnya kepada balai lain (k admin pusat, 15 hari setelah terakhir terhubung)",
			"Reassign the cases of a balai that is gone, after 15 days of silence (federation officers decide)"),
		Long: a.T(
			"Setiap kasus yang menurut catatan antarbalai dipegang CODE kembali ke balai yang mengirimnya, "+
				"yang masih menyimpan berkasnya; --to menyebut balai lain.\n"+
				"Rujukan layanan yang diterima CODE dan belum ada hasilnya diakhiri; kasusnya memang tidak pernah berpindah."+
				"\nSesudah CODE dicabut, rujukan layanan yang dikirimnya juga diakhiri, tanpa menunggu.",
			"Every case that CODE answers for by the ledger goes back to the balai that sent it, "+
				"which still keeps the file; --to names another.\n"+
				"Service referrals that CODE accepted and has not reported on end; their cases never left the sender."+
				"\nOnce CODE is revoked, the service referrals that it sent end too, without a wait."),
		RunE: a.AsUser(func(ctx context.Context, c *client.Client, args []string) error {
			return a.reassign(ctx, c, args[0], h)
		}),
	}
	a.voteFlags(cmd, &h.vote)
	f := cmd.Flags()
	f.StringVar(&h.to, "to", "", a.T("balai yang menerima semua kasusnya", "balai that gets all the cases"))
	f.StringVar(&h.one, "only", "", a.T("hanya kasus atau rujukan dengan id ini", "only the case or referral with this id"))
	f.BoolVar(&h.evenIfSeen, "even-if-seen", false, a.T(
		"jangan menunggu sejak balai dengan rilis 1.1 terakhir terlihat; hanya bila servernya musnah",
		"do not wait from when a balai with release 1.1 was last seen; only if its server is destroyed"))
	return cmd
}

func (a Commands) reassign(ctx context.Context, c *client.Client, code string, h reassignFlags) error {
	a.FieldName = a.matterFlag
	e, err := c.Estate(ctx, code)
	if err != nil {
		return err
	}
	matters, err := a.planReassignment(e, h)
	if err != nil {
		return err
	}
	if e.NeedVersion6 > 0 {
		a.Tell(a.T("%d rujukan layanan yang dikirim %s baru dapat diakhiri sesudah serasi switch 6.",
			"%d service referrals that %s sent can be ended only after serasi switch 6."), e.NeedVersion6, code)
	}
	if len(matters) == 0 && e.NeedVersion6 > 0 {
		return nil
	}
	if len(matters) == 0 {
		a.Tell(a.T("%s tidak memegang apa pun menurut catatan antarbalai.", "%s answers for nothing by the ledger."), code)
		return nil
	}
	onlySentReferrals := len(e.Cases) == 0 && !slices.ContainsFunc(e.Referrals, func(r client.HeldReferral) bool { return r.From != code })
	if h.dry && onlySentReferrals { // they need no wait
		a.TellUnchanged()
		return nil
	}
	if h.dry {
		if !e.Seen.IsZero() {
			a.Tell(a.T("%s menjalankan rilis 1.1 atau sebelumnya, jadi waktu tunggu juga dihitung sejak terakhir terlihat: %s.",
				"%s runs release 1.1 or earlier, so the wait also counts from when it was last seen: %s."), code, a.Time(e.Seen))
		}
		a.Tell(a.T("Terakhir terhubung %s; boleh sejak %s. Tidak ada yang diubah.",
			"Last heard %s; possible from %s on. Nothing was changed."), a.Time(e.Heard), a.Time(e.Free))
		return nil
	}
	if h.request != "" {
		return a.thenSubmit(a.requestAll(ctx, c, matters, h.request))
	}
	if h.motionOut != "" || h.signature != "" {
		if len(matters) > 1 {
			return exit.Usagef("--only", "%s", a.T("satu berkas untuk satu keputusan: sebutkan satu id", "one file is for one motion: name one id"))
		}
		return a.decide(ctx, matters[0], h.vote)
	}
	question := fmt.Sprintf(a.T("%d keputusan: sejak itu %s tidak bertanggung jawab lagi.", "%d motions: from then on %s is not responsible any more."), len(matters), code)
	if err := a.Confirm(code, question); err != nil {
		return err
	}
	return a.decideAll(ctx, c, matters, h.vote)
}

// planReassignment lists what is to be decided and shows it.
func (a Commands) planReassignment(e client.Estate, h reassignFlags) (matters []client.Matter, err error) {
	var rows [][]string
	for _, x := range e.Cases {
		to := cmp.Or(h.to, x.Before)
		if h.one != "" && h.one != x.Case {
			continue
		}
		if to == "" {
			return nil, exit.Usagef("--to", a.T("kasus %s tidak pernah dikirim balai lain: sebutkan penerimanya", "case %s was never sent by another balai: say who gets it"), x.Case)
		}
		rows = append(rows, []string{a.T("kasus", "case"), x.Case, to})
		terms := client.MotionTerms{Case: x.Case, To: to, EvenIfSeen: h.evenIfSeen}
		matters = append(matters, client.Matter{Act: "reassign", Terms: &terms})
	}
	for _, x := range e.Referrals {
		if h.one != "" && h.one != x.Handoff {
			continue
		}
		rows = append(rows, []string{a.T("rujukan layanan", "referral"), x.Handoff, x.From})
		matters = append(matters, client.Matter{
			Act:   "reassign",
			Terms: &client.MotionTerms{Handoff: x.Handoff, To: x.From},
		})
	}
	if len(rows) == 0 {
		return nil, nil
	}
	return matters, a.Show(e, a.Columns("APA|ID|KEPADA", "WHAT|ID|TO"), rows)
}

// requestAll writes one request for many motions.
func (a Commands) requestAll(ctx context.Context, c *client.Client, matters []client.Matter, path string) error {
	var motions []membership.Motion
	for _, matter := range matters {
		motion, err := a.motion(ctx, c, matter)
		if err != nil {
			return err
		}
		motions = append(motions, motion)
	}
	request, err := motionRequest(ctx, c, motions...)
	if err != nil {
		return err
	}
	return a.writeRequest(request, path)
}

// decideAll signs many motions with one key. An officer may have 32 signed and
// not yet decided; the rest waits for the other officers.
func (a Commands) decideAll(ctx context.Context, c *client.Client, matters []client.Matter, v vote) error {
	key, err := a.signingKey(v)
	if err != nil {
		return err
	}
	done, waiting := 0, 0
	for _, m := range matters {
		motion, err := a.motion(ctx, c, m)
		if err != nil {
			return err
		}
		sig, err := key.SignMotion(motion)
		if err != nil {
			return err
		}
		d, err := c.SignMotion(ctx, client.SignMotionInput{Act: m.Act, Terms: m.Terms, Signature: client.Signature(sig)})
		if err != nil {
			a.tellReassigned(done, waiting)
			return err
		}
		if d.Done {
			done++
		} else {
			waiting++
		}
	}
	a.tellReassigned(done, waiting)
	return nil
}

func (a Commands) tellReassigned(done, waiting int) {
	a.Tell(a.T("%d diputuskan, %d menunggu admin pusat lain, yang menjalankan perintah yang sama.", "%d decided, %d wait for other officers, who run the same command."), done, waiting)
	if done > 0 {
		a.SuggestNext("ledger", "log")
	}
}
