package federationcmd

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/node/client"
	"serasi/node/cluster/multisig"
	"serasi/node/cluster/officer"
	"serasi/node/cluster/upgrade"
)

func (a Commands) ReleaseCommand() *cobra.Command {
	return a.Group("release",
		a.T("Versi baru program, ditandatangani admin pusat", "New versions of the program, signed by the federation officers"),
		a.releaseList(), a.releaseSign(), a.releaseWithdraw())
}

func (a Commands) releaseList() *cobra.Command {
	return &cobra.Command{
		Use: "list", Args: cobra.NoArgs,
		Short: a.T("Tiap rilis: tanda tangannya, siapa yang sudah mengambil, siapa yang menjalankan", "Each release: its signatures, who has fetched it, who runs it"),
		RunE: a.AsStatusReader(func(ctx context.Context, c *client.Client, _ []string) error {
			all, err := c.ListReleases(ctx)
			if err != nil {
				return err
			}
			return a.showReleases(all)
		}),
	}
}

func (a Commands) showReleases(all client.ProgramReleases) error {
	states := map[string]string{
		upgrade.Gathering: a.T("menunggu tanda tangan", "gathering"),
		upgrade.Signed:    a.T("ditandatangani", "signed"),
		upgrade.Withdrawn: a.T("ditarik", "withdrawn"),
	}
	var rows [][]string
	for _, r := range all.Items {
		signatures := format.Either(r.State == upgrade.Withdrawn, "", fmt.Sprintf("%d / %d", len(r.Approvals), all.Council.K))
		rows = append(rows, []string{
			r.Version, a.Time(r.Made), states[r.State], signatures, format.List(r.Fetched), format.List(r.Running), format.List(r.Failed),
		})
	}
	err := a.Show(all, a.Columns("VERSI|DIBUAT|STATUS|TANDA TANGAN|SUDAH DIAMBIL|DIJALANKAN|GAGAL DI",
		"VERSION|MADE|STATE|SIGNATURES|FETCHED BY|RUN BY|FAILED AT"), rows)
	if len(rows) == 0 {
		a.Tell("%s", a.T("Admin pusat belum menandatangani rilis.", "The federation officers have signed no release yet."))
	}
	a.WarnIfWithdrawn(all)
	a.tellOfNights(all)
	a.Tell(a.T("Kode verifikasi admin pusat, untuk dibacakan kepada balai lain: %s",
		"Fingerprint of the officers, to read out to another balai: %s"), CouncilOf(all).Fingerprint())
	return err
}

func (a Commands) WarnIfWithdrawn(all client.ProgramReleases) {
	if slices.ContainsFunc(all.Items, func(r client.ProgramRelease) bool { return r.State == upgrade.Withdrawn && r.Version == all.Version }) {
		a.Tell("%s", a.Paint(terminal.Amber, a.T("Server ini menjalankan rilis yang ditarik. Tanyakan sebabnya kepada admin pusat, dan perbarui begitu ada penggantinya.",
			"This node runs a release that was withdrawn. Ask a federation officer why, and upgrade as soon as there is a later one.")))
	}
}

func CouncilOf(all client.ProgramReleases) multisig.Council { return multisig.Council(all.Council) }

func (a Commands) releaseSign() *cobra.Command {
	var v vote
	cmd := &cobra.Command{
		Use: "sign FOLDER|VERSION", Args: cobra.ExactArgs(1),
		Short: a.T("Tanda tangani hasil make dist, atau rilis yang sudah ditandatangani admin pusat lain", "Sign what make dist has built, or a release that another officer has signed"),
		RunE: a.AsUser(func(ctx context.Context, c *client.Client, args []string) error {
			all, err := c.ListReleases(ctx)
			if err != nil {
				return err
			}
			text, packages, err := a.releaseNamed(all, args[0])
			if err != nil {
				return err
			}
			officers := CouncilOf(all)
			signed := officers.Text(upgrade.ForRelease(officers), text)
			if v.request != "" {
				var flags []string
				if packages != nil {
					flags = []string{"--packages", args[0]}
				}
				return a.thenSubmit(a.requestTexts(ctx, c, v.request, nil, signed), flags...)
			}
			if all, err = a.signRelease(ctx, c, signed, v); err != nil {
				return err
			}
			if all, err = a.handIn(ctx, c, all, text, packages); err != nil {
				return err
			}
			err = a.showReleases(all)
			if r := releaseOf(all, text); r.State == upgrade.Gathering {
				a.Tell(a.T("Perlu %d tanda tangan lagi. Admin pusat lain, di server mana pun: serasi release sign %s", "%d more signatures are needed. Other officers, at any node: serasi release sign %s"),
					all.Council.K-len(r.Approvals), r.Version)
			} else {
				a.Tell("%s", a.T("Rilis dikirim ke semua balai. Di sana rilis dipasang dengan serasi upgrade, atau sendiri pada malam hari.",
					"The release travels to every balai. There serasi upgrade installs it, or the node does at night."))
			}
			return err
		}),
	}
	a.officerFlags(cmd, &v)
	return cmd
}

func (a Commands) releaseWithdraw() *cobra.Command {
	var v vote
	cmd := &cobra.Command{
		Use: "withdraw VERSION", Args: cobra.ExactArgs(1),
		Short: a.T("Tarik rilis yang buruk; satu admin pusat cukup", "Withdraw a bad release; one officer is enough"),
		RunE: a.AsUser(func(ctx context.Context, c *client.Client, args []string) error {
			all, err := c.ListReleases(ctx)
			if err != nil {
				return err
			}
			texts, err := a.manifestsOf(all, args[0])
			if err != nil {
				return err
			}
			var withdrawals []multisig.Text
			for _, text := range texts {
				withdrawals = append(withdrawals, CouncilOf(all).Text(upgrade.ForWithdrawal, text))
			}
			if v.request != "" {
				return a.thenSubmit(a.requestTexts(ctx, c, v.request, nil, withdrawals...))
			}
			for _, text := range withdrawals {
				if all, err = a.signRelease(ctx, c, text, v); err != nil {
					return err
				}
			}
			return a.showReleases(all)
		}),
	}
	a.officerFlags(cmd, &v)
	return cmd
}

func releaseOf(all client.ProgramReleases, text string) client.ProgramRelease {
	if i := slices.IndexFunc(all.Items, func(r client.ProgramRelease) bool { return r.Text == text }); i >= 0 {
		return all.Items[i]
	}
	return client.ProgramRelease{}
}

// manifestsOf returns the manifests of a version that are not withdrawn: one, unless builds differ.
func (a Commands) manifestsOf(all client.ProgramReleases, name string) (texts []string, err error) {
	for _, r := range all.Items {
		if m, err := upgrade.ParseManifest(r.Text); err == nil && m.Version == name && r.State != upgrade.Withdrawn {
			texts = append(texts, r.Text)
		}
	}
	if texts == nil {
		return nil, &exit.Error{
			Code: exit.Usage,
			Message: fmt.Sprintf(a.T("rilis %s tidak dikenal server ini, atau sudah ditarik",
				"this node knows no release %s, or it was withdrawn"), name),
			Hint: a.T("Lihat: ", "See: ") + a.CommandLine("release", "list"),
		}
	}
	return texts, nil
}

// releaseNamed returns the manifest of a version, or the manifest and the packages in a folder.
func (a Commands) releaseNamed(all client.ProgramReleases, name string) (text string, packages map[upgrade.Build][]byte, err error) {
	differ := &exit.Error{
		Code:    exit.Failed,
		Message: a.T("ada dua hasil bangun yang berbeda untuk versi ini: jangan tanda tangani", "two builds of this version differ: do not sign"),
		Hint:    a.T("Bandingkan commit dan versi Go, lalu tarik yang salah: serasi release withdraw", "Compare commit and version of Go, then withdraw the wrong one: serasi release withdraw"),
	}
	if info, err := os.Stat(name); (err != nil || !info.IsDir()) && !strings.Contains(name, "/") { // no version has one
		texts, err := a.manifestsOf(all, name)
		if len(texts) > 1 {
			return "", nil, differ
		}
		return strings.Join(texts, ""), nil, err
	}
	b, err := os.ReadFile(filepath.Join(name, "RELEASE"))
	if err != nil {
		return "", nil, exit.Usagef("FOLDER", "%s", exit.Reason(err))
	}
	m, err := upgrade.ParseManifest(string(b))
	if err != nil {
		return "", nil, err
	}
	if strings.HasSuffix(m.Version, "-dirty") {
		return "", nil, exit.New(a.T("dibangun dari perubahan yang belum di-commit: tak seorang pun dapat membangunnya lagi", "it was built from changes that are in no commit: nobody could build it again"))
	}
	known, _ := a.manifestsOf(all, m.Version) // the first officer finds none
	if i := slices.IndexFunc(known, func(other string) bool { return other != string(b) }); i >= 0 {
		differ.Details = slices.DeleteFunc(strings.Split(known[i], "\n"), func(line string) bool { return bytes.Contains(b, []byte(line)) })
		return "", nil, differ
	}
	if known != nil {
		a.Tell("%s", a.Paint(terminal.Green, a.T("Hasil bangun Anda sama persis dengan yang sudah ditandatangani.", "Your build is the same, to the byte, as the one that was signed.")))
	}
	packages, err = a.packagesIn(name, m)
	return string(b), packages, err
}

// packagesIn finds each package of a manifest by its checksum, and checks the program in it.
func (a Commands) packagesIn(dir string, m upgrade.Manifest) (map[upgrade.Build][]byte, error) {
	files, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	found := map[string][]byte{}
	for _, f := range files {
		if filepath.Ext(f.Name()) == ".deb" {
			deb, err := os.ReadFile(filepath.Join(dir, f.Name()))
			if err != nil {
				return nil, exit.Usagef("FOLDER", "%s", exit.Reason(err))
			}
			found[upgrade.Checksum(deb)] = deb
		}
	}
	packages := map[upgrade.Build][]byte{}
	for _, b := range m.Builds {
		deb := found[b.Package]
		if int64(len(deb)) != b.Bytes || upgrade.Unpack(io.Discard, bytes.NewReader(deb), b) != nil {
			return nil, exit.Usagef("FOLDER", a.T("tidak berisi paket untuk %s seperti yang disebut RELEASE; jalankan make dist lagi", "does not hold the package for %s that RELEASE names; run make dist again"), b.Platform)
		}
		packages[b] = deb
	}
	return packages, nil
}

// signRelease shows the officer all that is signed, and hands the signature in.
func (a Commands) signRelease(ctx context.Context, c *client.Client, t multisig.Text, v vote) (all client.ProgramReleases, err error) {
	answer, err := a.officerTerminal().Approve(officer.Request{Texts: []multisig.Text{t}}, v.officer, v.pass)
	if err != nil {
		return all, err
	}
	a.NameField("body.approval", "--officer")
	return c.SignRelease(ctx, client.ReleaseSignature{Text: t.Body, Withdraw: t.Purpose == upgrade.ForWithdrawal, Approval: client.OfficerApproval(answer.TextApproval(0))})
}

// handIn gives the node what it lacks of the packages. After an error the same command goes on there.
func (a Commands) handIn(ctx context.Context, c *client.Client, all client.ProgramReleases, text string, packages map[upgrade.Build][]byte) (client.ProgramReleases, error) {
	const piece = 512 << 10
	for b, deb := range packages {
		for at := max(0, releaseOf(all, text).Here[b.Platform]); at < b.Bytes; at += piece {
			if err := c.HandInPackage(ctx, client.PackagePiece{Package: b.Package, Offset: at, Data: deb[at:min(at+piece, b.Bytes)]}); err != nil {
				return all, err
			}
		}
	}
	return c.ListReleases(ctx)
}
