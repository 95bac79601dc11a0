package federationcmd

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/node/client"
)

// What a balai does about its own membership. It needs no officers.

func (a Commands) ownMembership(ctx context.Context, connect func() (*client.Client, error)) (c *client.Client, m client.Membership, err error) {
	if c, err = connect(); err == nil {
		m, err = c.Membership(ctx)
	}
	return c, m, err
}

func (a Commands) AddressCommand() *cobra.Command {
	var dry, phones bool
	cmd := &cobra.Command{
		Use: "address [HOST:PORT]", Args: cobra.MaximumNArgs(1),
		Short: a.T("Alamat yang dihubungi balai lain; dengan HOST:PORT: ganti", "The address that other balai dial; with HOST:PORT: change it"),
		RunE: func(cmd *cobra.Command, args []string) error {
			if phones {
				return a.AsUser(a.listPhones)(cmd, args)
			}
			connect := a.UserClient
			if len(args) == 0 {
				connect = a.StatusClient
			}
			c, m, err := a.ownMembership(cmd.Context(), connect)
			if err != nil {
				return err
			}
			if len(args) == 0 {
				a.Tell("%s", a.T("Bila tidak ada balai lain yang terhubung, alamat ini mungkin sudah usang. Baca alamat publiknya di modem.",
					"If no other balai is connected, this address may be out of date. Read the public address from the modem."))
				return a.Facts(m, a.T("Menurut federasi", "By the federation"), m.Address, a.T("Menurut setelan", "By the settings"), m.Advertise)
			}
			a.Tell("%s: %s -> %s", m.Code, m.Address, args[0])
			a.WarnOfPhones(cmd.Context(), c)
			if dry {
				a.TellUnchanged()
				return nil
			}
			a.NameField("body.address", "HOST:PORT")
			question := a.T("Mulai sekarang balai lain hanya menghubungi alamat itu.", "From now on other balai dial only that address.")
			if err := a.Confirm(m.Code, question); err != nil {
				return err
			}
			err = a.Reopening(cmd.Context(), c, func() error {
				m, err = c.Relocate(cmd.Context(), client.RelocateInput{Address: args[0]})
				return err
			})
			if err != nil {
				return err
			}
			err = a.Facts(m, a.T("Menurut federasi", "By the federation"), m.Address)
			a.Tell("%s", a.T("Tulis alamat itu juga sebagai advertise di berkas setelan.", "Write the address as advertise into the file of settings, too."))
			a.SuggestNext("doctor")
			return err
		},
	}
	a.DryRunFlag(cmd, &dry)
	cmd.Flags().BoolVar(&phones, "phones", false, a.T("hanya tampilkan telepon yang mungkin masih menyimpan isian lapangan",
		"only list the phones that may still hold field work"))
	return cmd
}

func (a Commands) listPhones(ctx context.Context, c *client.Client, _ []string) error {
	phones, err := c.ListPhonesInUse(ctx)
	if err != nil {
		return err
	}
	var rows [][]string
	for _, p := range phones.Items {
		rows = append(rows, a.PhoneRow(p))
	}
	return a.Show(phones, a.Columns("TELEPON|PETUGAS|KONTAK TERAKHIR|BELUM TERKIRIM", "PHONE|WORKERS|LAST CONTACT|UNSENT"), rows)
}

// Reopening runs a call that restarts the node, and waits until the node is back.
func (a Commands) Reopening(ctx context.Context, c *client.Client, do func() error) error {
	before, err := c.NodeStatus(ctx)
	if err != nil {
		return err
	}
	if err := do(); err != nil {
		return err
	}
	a.Tell("%s", a.T("Server membuka diri lagi…", "The node opens again…"))
	late := &exit.Error{
		Code:    exit.Unreachable,
		Message: a.T("perubahan sudah disimpan, tetapi server belum terbuka lagi", "the change is saved, but the node has not opened again"),
		Hint:    a.CommandLine("doctor"),
	}
	return poll.Every(ctx, 200*time.Millisecond, time.Minute, late, func() (bool, error) {
		var now client.Status
		c, err := a.UserClient()
		if err == nil {
			now, err = c.NodeStatus(ctx)
		}
		return err == nil && now.Started.After(before.Started), nil
	})
}

func (a Commands) KeysCommand() *cobra.Command {
	list := &cobra.Command{
		Use:   "list",
		Args:  cobra.NoArgs,
		Short: a.T("Kunci server ini yang berlaku", "The keys of this node that are in force"),
		RunE: func(cmd *cobra.Command, _ []string) error {
			_, m, err := a.ownMembership(cmd.Context(), a.StatusClient)
			if err != nil {
				return err
			}
			return a.showKeys(m)
		},
	}
	return a.Group("keys", a.T("Kunci server ini", "The keys of this node"), list, a.keysRotate(), a.keysReplaceAll())
}

func (a Commands) showKeys(m client.Membership) error {
	var rows [][]string
	for _, k := range m.Keys {
		rows = append(rows, []string{k.Use, k.Fingerprint, a.Time(k.Since), k.Before})
	}
	return a.Show(m.Keys, a.Columns("GUNA|KODE VERIFIKASI|SEJAK|SEBELUMNYA", "USE|FINGERPRINT|SINCE|BEFORE"), rows)
}

func (a Commands) keysRotate() *cobra.Command {
	var dry bool
	cmd := &cobra.Command{
		Use: "rotate sign|tls|seal", Args: cobra.ExactArgs(1), ValidArgs: []string{"sign", "tls", "seal"},
		Short: a.T("Ganti satu kunci server ini sekarang; tls dan seal juga diganti sendiri",
			"Replace one key of this node now; tls and seal are also replaced by themselves"),
		RunE: func(cmd *cobra.Command, args []string) error {
			c, m, err := a.ownMembership(cmd.Context(), a.UserClient)
			if err != nil {
				return err
			}
			if dry {
				a.TellUnchanged()
				return a.showKeys(m)
			}
			if args[0] == "sign" {
				question := a.T("Cadangan yang lebih tua tidak dapat kembali ke federasi tanpa admin pusat: buat cadangan sesudahnya.",
					"An older backup cannot return to the federation without the officers: make a backup after it.")
				if err := a.Confirm(m.Code, question); err != nil {
					return err
				}
			}
			a.NameField("body.use", "sign|tls|seal")
			rotate := func() error {
				m, err = c.RotateKey(cmd.Context(), client.RotateKeyInput{Use: args[0]})
				return err
			}
			former, formerKeys := tlsKeyOf(m).Fingerprint, m.Keys
			if args[0] == "seal" { // the only one that the node takes without opening again
				err = rotate()
			} else if err = a.Reopening(cmd.Context(), c, rotate); err == nil {
				_, m, err = a.ownMembership(cmd.Context(), a.UserClient)
			}
			if err == nil && args[0] == "tls" {
				m, err = a.awaitEndOfPreviousKey(cmd.Context())
				tlsKeyOf(m).Before = former
			}
			if err != nil {
				return err
			}
			err = a.showKeys(m)
			if args[0] != "seal" {
				a.SuggestNext("backup", "FILE")
			} else if slices.EqualFunc(m.Keys, formerKeys, sameFingerprint) {
				a.Tell("%s", a.T("Kunci baru menunggu di kotak keluar. Sampai terkirim, kunci di atas tetap berlaku.",
					"The new key waits in the outbox. Until it leaves, the key above stays in force."))
				a.SuggestNext("keys", "list")
			}
			return err
		},
	}
	a.DryRunFlag(cmd, &dry)
	return cmd
}

func sameFingerprint(a, b client.MemberKey) bool { return a.Fingerprint == b.Fingerprint }

// tlsKeyOf points into the keys of m.
func tlsKeyOf(m client.Membership) *client.MemberKey {
	for i, key := range m.Keys {
		if key.Use == "tls" {
			return &m.Keys[i]
		}
	}
	return &client.MemberKey{}
}

// awaitEndOfPreviousKey waits until the ledger lists only the new TLS key.
func (a Commands) awaitEndOfPreviousKey(ctx context.Context) (m client.Membership, err error) {
	late := &exit.Error{
		Code: exit.NoQuorum,
		Message: a.T("kunci baru sudah dipakai; kunci sebelumnya berakhir sendiri begitu federasi menjawab",
			"the new key is in use; the previous one ends by itself as soon as the federation answers"),
		Hint: a.CommandLine("keys", "list"),
	}
	err = poll.Every(ctx, 500*time.Millisecond, 2*time.Minute, late, func() (bool, error) {
		_, m, err = a.ownMembership(ctx, a.UserClient)
		return tlsKeyOf(m).Before == "", err
	})
	if err == nil {
		a.Tell("%s", a.T("Kunci sebelumnya sudah berakhir. Cadangan yang lebih tua tidak dapat kembali ke federasi tanpa admin pusat.",
			"The previous key has ended. An older backup cannot return to the federation without the officers."))
	}
	return m, err
}

func (a Commands) LeaveCommand() *cobra.Command {
	var dry bool
	cmd := &cobra.Command{
		Use: "leave", Args: cobra.NoArgs,
		Short: a.T("Balai ini keluar dari federasi untuk selamanya; kasus di sini tetap",
			"Leave the federation permanently; the cases here stay"),
		RunE: func(cmd *cobra.Command, _ []string) error {
			c, m, err := a.ownMembership(cmd.Context(), a.UserClient)
			if err != nil {
				return err
			}
			err = a.Facts(m, "Balai", m.Code, a.T("Status", "Standing"), m.Standing,
				a.T("Kasus yang dipegang menurut catatan antarbalai", "Cases it answers for by the ledger"), format.Number(m.Cases),
				a.T("Rujukan berjalan", "Handoffs under way"), format.Number(m.Handoffs), a.T("Menunggu di antrean", "Waiting in the outbox"), format.Number(m.Waiting),
				a.T("Kasus terbuka di sini", "Cases open here"), format.Number(m.Files))
			if err != nil {
				return err
			}
			a.WarnOfPhones(cmd.Context(), c)
			if len(m.Stays) > 0 {
				return a.cannotLeave(m)
			}
			if dry {
				a.Tell("%s", a.T("Dapat keluar. Tidak ada yang diubah.", "It can leave. Nothing was changed."))
				return nil
			}
			question := fmt.Sprintf(a.T("%s tidak lagi mengirim atau menerima rujukan.", "%s sends and takes no handoffs any more."), m.Code)
			if err := a.Confirm(m.Code, question); err != nil {
				return err
			}
			if _, err := c.LeaveFederation(cmd.Context(), client.LeaveFederationInput{Code: m.Code}); err != nil {
				return err
			}
			a.Tell("%s", a.T("Keluar. Kasus di sini tetap dapat dibaca.", "It has left. The cases here can still be read."))
			a.SuggestNext("backup", "FILE")
			return nil
		},
	}
	a.DryRunFlag(cmd, &dry)
	return cmd
}

// cannotLeave has the exit code of a missing majority if nothing else keeps the balai.
func (a Commands) cannotLeave(m client.Membership) error {
	message := a.T("belum dapat keluar: ", "cannot leave yet: ") + a.reasonsToStay(m)
	if slices.Equal(m.Stays, []string{"majority"}) {
		return &exit.Error{Code: exit.NoQuorum, Message: message}
	}
	return exit.New(message)
}

func (a Commands) majorityWords(silent []string) string {
	if len(silent) == 0 {
		return a.T("server inti sekarang tidak punya mayoritas (serasi doctor)", "the voters have no majority now (serasi doctor)")
	}
	return fmt.Sprintf(a.T(
		"server inti lain tidak cukup untuk mayoritas: minta %s dinyalakan, atau admin pusat memilih server inti lain (serasi voters)",
		"the other voters would be no majority: have %s switched on, or have the federation officers name other voters (serasi voters)"),
		format.List(silent))
}

// reasonsToStay says what keeps a balai in the federation, and what to do about it.
func (a Commands) reasonsToStay(m client.Membership) string {
	words := map[string]string{
		"majority": a.majorityWords(m.Silent),
		"cases": a.T("balai ini memegang kasus yang belum selesai: akhiri atau serahkan (serasi handoff offer)",
			"it answers for cases that are not closed: close or transfer them (serasi handoff offer)"),
		"files":    a.T("ada kasus terbuka di sini: serahkan atau akhiri (serasi case list --state open)", "cases are open here: hand them on or end them (serasi case list --state open)"),
		"handoffs": a.T("ada rujukan yang belum selesai (serasi handoff list)", "handoffs are not over (serasi handoff list)"),
		"outbox":   a.T("ada yang belum terkirim (serasi outbox)", "the outbox holds something (serasi outbox)"),
		"orders":   a.T("ada pesanan alat bantu yang masih berjalan (serasi device list)", "orders of devices are open (serasi device list)"),
		"requests": a.T("ada permintaan yang diteruskan dan belum dijawab (serasi request list)", "passed requests have no answer (serasi request list)"),
		"lists":    a.T("ada daftar bencana yang belum ditutup (serasi trip list)", "a disaster list is not closed (serasi trip list)"),
		"documents": a.T("ada dokumen kasus yang belum dikonfirmasi balai penerima; biarkan server menyala",
			"the next balai has not confirmed all documents of a case; keep the server on"),
		"addenda": a.T("ada catatan susulan yang belum sampai ke balai pemegang kasus",
			"addenda have not reached the balai that has their case"),
		"archive": a.T("kasus selesai belum pindah ke balai penerus (halaman /penggabungan)",
			"closed cases have not moved to the successor (page /penggabungan)"),
		"privacy": a.T("ada permintaan pemilik data, penghapusan atau surat terusannya yang belum selesai (halaman /privasi)",
			"a data subject request, an erasure or a letter about one is open (page /privasi)"),
		"entries": a.T("ada isian dari lapangan yang menunggu keputusan", "entries from the field wait for a decision"),
		"inbound": a.T("ada rujukan dari mitra yang belum dijawab (halaman /kotak)", "referrals from partners have no answer (page /kotak)"),
		"outside": a.T("ada rujukan ke mitra yang belum ditutup atau ditarik", "referrals to partners are neither closed nor recalled"),
		"public": a.T("ada permohonan daring yang belum dijawab (serasi request list)",
			"online requests have no answer (serasi request list)"),
		"complaints": a.T("ada pengaduan yang belum dijawab (halaman /kotak)", "complaints have no answer (page /kotak)"),
		"trips": a.T("ada orang yang menunggu dalam daftar penjangkauan (serasi trip list)",
			"people on the list of a trip still wait (serasi trip list)"),
		"messages": a.T("ada pesan yang belum sampai ke balai lain", "messages have not reached another balai"),
		"voter": a.T("ini satu-satunya server inti: minta admin pusat memilih server inti lain (serasi voters)",
			"it is the only voter: have the federation officers name other voters (serasi voters)"),
		"version": a.T("versi 2 belum berlaku (serasi switch 2)", "version 2 is not in force (serasi switch 2)"),
	}
	if m.Cases > 0 && !slices.Contains(m.Stays, "cases") {
		words["version"] = a.T(
			"keluar dengan kasus selesai yang pernah diserahkan memerlukan versi 6: mutakhirkan semua server, lalu serasi switch 6",
			"leaving with closed cases that were transferred needs ledger version 6: upgrade all nodes, then serasi switch 6")
	}
	var all []string
	for _, w := range m.Stays {
		all = append(all, cmp.Or(words[w], w))
	}
	return strings.Join(all, "; ")
}
