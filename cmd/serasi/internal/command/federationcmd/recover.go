package federationcmd

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/cmd/serasi/internal/host/nodeconfig"
	"serasi/node/cluster/membership"
	"serasi/node/cluster/officer"
	"serasi/node/domain"
	"serasi/node/server/backup/peerbackup"
	"serasi/node/server/member"
)

// recoverFlags holds the flags of recover.
type recoverFlags struct {
	officers, passes, signatures []string
	request, motionOut           string
	overrule                     string
	dry                          bool
}

func (a Commands) RecoverCommand() *cobra.Command {
	var in recoverFlags
	cmd := &cobra.Command{
		Use: "recover [ANSWER...]", Args: cobra.ArbitraryArgs,
		Short: a.T("Mayoritas server inti hilang: mulai lagi dari server ini, dengan k admin pusat", "Restart the federation from this node after most voters are lost (federation officers decide)"),
		Long: a.T(
			"Hentikan dulu server ini. Jalankan dengan --dry-run di setiap server yang selamat: yang TERM lalu ENTRI-nya tertinggi yang dipulihkan.\n"+
				"Server lain bergabung ulang sendiri. Yang punya peristiwa lain, atau masih memakai 1.1, menunggu: serasi restore",
			"Stop this node first. Run it with --dry-run on every survivor: the one with the highest TERM, then ENTRY, is the one to recover.\n"+
				"The other nodes rejoin by themselves. One that has other events, or still runs 1.1, waits for: serasi restore"),
		RunE: func(cmd *cobra.Command, answers []string) error {
			if cmd.Flags().Changed("overrule") {
				return a.overrule(cmd, in.overrule, answers)
			}
			in.signatures = append(in.signatures, answers...)
			return a.recover(cmd, in)
		},
	}
	nodeconfig.AddFlags(a.App, cmd.Flags())
	f := cmd.Flags()
	f.StringArrayVar(&in.officers, "officer", nil, a.T("berkas kunci admin pusat; boleh diulang", "file of an officer key; may be repeated"))
	f.StringArrayVar(&in.passes, "officer-passphrase-file", nil, a.T("berkas sandinya, urutannya sama; satu cukup bila sama semua", "file of its passphrase, in the same order; one if all are the same"))
	f.StringArrayVar(&in.signatures, "signature", nil, a.T("berkas dari serasi officer sign; boleh diulang", "file from serasi officer sign; may be repeated"))
	f.StringVar(&in.motionOut, "motion-out", "",
		a.T("seperti --request, untuk admin pusat dengan program lama", "like --request, for officers with an earlier program"))
	a.requestFlag(cmd, &in.request)
	a.DryRunFlag(cmd, &in.dry)
	f.StringVar(&in.overrule, "overrule", "",
		a.T("jangan pulihkan; beri suara tanpa peristiwa yang hanya ada di balai ini (lihat serasi doctor)",
			"do not recover; vote without the events that only this balai has (see serasi doctor)"))
	return cmd
}

// overrule needs no signatures, because it changes only this node's own vote.
func (a Commands) overrule(cmd *cobra.Command, typed string, answers []string) error {
	ofRecovery := []string{"officer", "signature", "motion-out", "request", "dry-run"}
	if len(answers) > 0 || slices.ContainsFunc(ofRecovery, cmd.Flags().Changed) {
		return exit.Usagef("--overrule", "%s", a.T("tidak bersama --dry-run, permintaan atau tanda tangan",
			"not together with --dry-run, a request or signatures"))
	}
	code := domain.BalaiCode(strings.ToUpper(typed))
	if code == "" {
		return exit.Usagef("--overrule", "%s", a.T("perlu kode balai", "needs the code of a balai"))
	}
	cfg, err := nodeconfig.Stored(a.App, cmd)
	if err != nil {
		return err
	}
	warning := a.T("Server ini akan memberi suara tanpa peristiwa yang hanya ada di %s. Rujukan dapat hilang karenanya.",
		"This node will vote without the events that only %s has. That can lose a transfer.")
	if err := a.Confirm(string(code), fmt.Sprintf(warning, code)); err != nil {
		return err
	}
	if err := member.Overrule(cmd.Context(), cfg, code); err != nil {
		return err
	}
	a.Tell(a.T("%s diabaikan, juga sesudah server ini dinyalakan ulang.", "%s is overruled, also after a restart of this node."), code)
	a.SuggestNext("run")
	return nil
}

func (a Commands) recover(cmd *cobra.Command, in recoverFlags) error {
	cfg, err := nodeconfig.Stored(a.App, cmd)
	if err != nil {
		return err
	}
	plan, err := member.Recover(cmd.Context(), cfg, nil)
	if err != nil {
		return err
	}
	if err := a.showRecovery(plan); err != nil {
		return err
	}
	if in.motionOut != "" {
		if err := a.writeMotion(plan.Motion, in.motionOut); err != nil {
			return err
		}
	}
	if in.dry {
		a.TellUnchanged()
		a.SuggestNext("recover", "--request", "pulih"+officer.RequestSuffix)
		return nil
	}
	if in.request != "" {
		if err := a.writeRequest(officer.Request{Motions: []membership.Motion{plan.Motion}}, in.request); err != nil {
			return err
		}
	}
	if in.request != "" || in.motionOut != "" {
		a.TellUnchanged()
		a.SuggestNext("recover", format.Either(in.request != "", "*"+officer.AnswerSuffix, "FILE..."))
		return nil
	}
	signatures, err := a.gatherSignatures(plan.Motion, in)
	if err != nil {
		return err
	}
	warning := fmt.Sprintf(a.T("Federasi mulai lagi dari %s saja; %d server lain harus kembali sebagai generasi baru.", "The federation begins again from %s alone; %d other nodes must return as new instances."),
		plan.Code, len(plan.Members))
	if err := a.Confirm(string(plan.Code), warning); err != nil {
		return err
	}
	if _, err := member.Recover(cmd.Context(), cfg, signatures); err != nil {
		return err
	}
	a.Tell("%s", a.Paint(terminal.Green, a.T(
		"Pulih. Sesudah server ini berjalan, server lain bergabung ulang sendiri. Bila belum dalam sepuluh menit: serasi restore di sana.",
		"Recovered. Once this node runs, the others rejoin by themselves. If one has not after ten minutes: serasi restore there.")))
	a.SuggestNext("run")
	return nil
}

// gatherSignatures collects the officers' signatures, from keys at hand and from files.
func (a Commands) gatherSignatures(m membership.Motion, in recoverFlags) (all []membership.Signature, err error) {
	for i, path := range in.officers {
		pass := ""
		if len(in.passes) > 0 {
			pass = in.passes[min(i, len(in.passes)-1)]
		}
		key, err := a.officerTerminal().OpenKey(path, "--officer", pass)
		if err != nil {
			return nil, err
		}
		s, err := key.SignMotion(m)
		if err != nil {
			return nil, err
		}
		all = append(all, s)
	}
	for _, path := range in.signatures {
		found, err := a.signaturesOn(m, path)
		if err != nil {
			return nil, err
		}
		for _, signature := range found {
			if !slices.Contains(all, signature) { // the same answer may have been saved twice
				all = append(all, signature)
			}
		}
	}
	if len(all) < m.Need {
		return nil, &exit.Error{
			Code: exit.Usage,
			Message: fmt.Sprintf(a.T("--officer: perlu tanda tangan %d admin pusat, baru %d",
				"--officer: %d officers must sign, and %d have"), m.Need, len(all)),
			Hint: a.T("Admin pusat di tempat lain: ", "Officers elsewhere: ") + a.CommandLine("recover", "--request", "FILE"),
		}
	}
	return all, nil
}

func readJSON(path string, out any) error {
	b, err := files.ReadText(path)
	if err != nil {
		return err
	}
	return json.Unmarshal(b, out)
}

func (a Commands) showRecovery(p member.Recovery) error {
	if a.Output == "json" {
		return terminal.WriteJSON(a.Stdout, p)
	}
	err := a.Facts(p,
		"Balai", string(p.Code), a.T("Term", "Term"), format.Number(p.Term), a.T("Entri", "Entry"), format.Number(p.Last),
		a.T("Peristiwa", "Event"), format.Number(p.Event), a.T("Waktu", "Time"), a.Time(p.Time),
		a.T("Belum pernah pasti", "Never decided"), format.IfPositive(p.Unheard),
		a.T("Dibuang karena dari masa depan (benarkah jam di sini?)", "Left out as from the future (is this clock right?)"), format.IfPositive(p.Future),
		a.T("Admin pusat yang harus menandatangani", "Officers who must sign"), format.Number(p.Need))
	if err != nil {
		return err
	}
	var rows [][]string
	silent := false
	for _, m := range p.Members {
		silent = silent || !m.Answers
		answers := format.Either(m.Abstains, a.T("menjawab, tanpa suara", "answers, without a vote"), a.T("menjawab", "answers"))
		rows = append(rows, []string{
			m.Code, format.Either(m.Voter, a.T("server inti", "voter"), ""),
			format.Either(m.Answers, answers, a.T("diam", "silent")),
			format.Either(m.Answers, format.Number(m.Event), ""), m.Address,
		})
	}
	columns := a.Columns("BALAI|PERAN|HUBUNGAN|PERISTIWA|ALAMAT", "BALAI|"+a.RoleColumn()+"|LINK|EVENT|ADDRESS")
	if err := a.Table(columns, rows); err != nil {
		return err
	}
	if silent {
		a.Tell("%s", a.Paint(terminal.Amber, a.T("Yang tidak menjawab belum tentu hilang; mungkin hanya terputus. Teleponlah dulu: bila mereka masih bekerja bersama, jangan pulihkan di sini.",
			"A silent node may only be offline. Phone first: if the others still work together, do not recover here.")))
	}
	if len(p.Handoffs) == 0 {
		return nil
	}
	a.Tell("%s", a.T("Rujukan yang belum selesai. Langkah terakhirnya mungkin hanya ada di server yang hilang; tanyakan kepada kedua balai:",
		"Handoffs that are not over. Their last step may be only at nodes that are lost; ask both balai:"))
	return a.showAffected(p.Handoffs)
}

func (a Commands) showAffected(list []member.Affected) error {
	var rows [][]string
	for _, h := range list {
		rows = append(rows, []string{h.ID[:8], h.Kind, h.From + " > " + h.To, h.Stage})
	}
	return a.Table(a.Columns("RUJUKAN|JENIS|DARI > KE|TAHAP", "HANDOFF|KIND|FROM > TO|STAGE"), rows)
}

func (a Commands) RejoinCommand() *cobra.Command {
	var dry bool
	var invited func() (string, error)
	cmd := &cobra.Command{
		Use: "rejoin", Args: cobra.NoArgs,
		Short: a.T("Kembali ke federasi sebagai generasi baru; semua kasus tetap", "Return to the federation as a new instance; all cases stay"),
		RunE: func(cmd *cobra.Command, _ []string) error {
			cfg, err := nodeconfig.Stored(a.App, cmd)
			if err != nil {
				return err
			}
			invitation, err := invited()
			if err != nil {
				return err
			}
			plan, err := member.PlanReturn(cfg, invitation)
			if err != nil {
				return err
			}
			err = a.Facts(plan, "Balai", plan.Code, a.T("Generasi baru", "New instance"), fmt.Sprint(plan.Incarnation),
				a.T("Peristiwa terakhir di sini", "Last event here"), format.Number(plan.Event),
				a.T("Federasi dipulihkan dari peristiwa", "The federation was recovered from event"), format.Either(plan.Superseded, format.Number(plan.Base), ""))
			if err != nil {
				return err
			}
			if len(plan.Lost) > 0 && a.Output != "json" {
				a.Tell("%s", a.Paint(terminal.Amber, a.T("Rujukan ini maju sesudah itu, dan federasi belum mengetahuinya. Server ini memberitahukannya saat kembali; yang tidak diterima lagi diberi tanda:",
					"These handoffs went on after it, and the federation does not know yet. This node tells it when it returns; what is not taken any more is marked:")))
				if err := a.showAffected(plan.Lost); err != nil {
					return err
				}
			}
			if plan.Diverged && !plan.Superseded {
				a.Tell("%s", a.Paint(terminal.Amber, a.T(
					"Riwayat server ini berbeda dari yang lain, dan mungkin justru yang benar. Bergabung ulang berarti melepaskannya: tunggu keputusan admin pusat.",
					"This node's history differs from the others', and may be the right one. A rejoin gives it up: wait for the federation officers to decide.")))
			}
			if plan.Replaced {
				a.Tell("%s", a.Paint(terminal.Amber, a.T(
					"Server ini sudah diganti. Jika server ini bergabung ulang, server yang baru berhenti, dan pekerjaan di sana tidak ada di sini.",
					"This server was replaced. If it rejoins, the new server stops, and the work done there is missing here.")))
			}
			if dry {
				a.SuggestNext("rejoin")
				return nil
			}
			question := a.T("Generasi lama server ini berakhir; kasus, antrean dan kuncinya tetap.",
				"The old instance of this node ends; its cases, outbox and keys stay.")
			if err := a.Confirm(plan.Code, question); err != nil {
				return err
			}
			made, err := member.Rejoin(cmd.Context(), cfg, invitation)
			if err != nil {
				return err
			}
			if made.Fingerprint != "" {
				a.Tell("%s %s", a.T("Permintaan terkirim. Bacakan kode verifikasi ini kepada admin pusat lewat telepon:",
					"The request is filed. Read this fingerprint to the federation officers on the phone:"), made.Fingerprint)
			}
			a.SuggestNext("run")
			return nil
		},
	}
	nodeconfig.AddFlags(a.App, cmd.Flags())
	a.DryRunFlag(cmd, &dry)
	invited = a.InvitationFlag(cmd)
	return a.withAskPeers(cmd)
}

// withAskPeers adds the hidden flag by which serasi restore asks the backup peers before a rejoin. That needs the root key.
func (a Commands) withAskPeers(cmd *cobra.Command) *cobra.Command {
	rejoin, onlyAsks := cmd.RunE, cmd.Flags().Bool("ask-peers", false, "")
	cmd.Flag("ask-peers").Hidden = true
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if !*onlyAsks {
			return rejoin(cmd, args)
		}
		cfg, err := nodeconfig.Stored(a.App, cmd)
		if err != nil {
			return err
		}
		isBehind, err := peerbackup.AskIfBehind(cmd.Context(), cfg)
		if err != nil || !isBehind {
			return err
		}
		a.Tell("%s", a.T("Server cadangan punya pekerjaan yang tidak ada di server ini.", "A backup peer has work that this node lacks."))
		return &exit.Error{Code: exit.Unhealthy}
	}
	return cmd
}
