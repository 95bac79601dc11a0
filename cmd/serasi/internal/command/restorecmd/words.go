package restorecmd

import (
	"cmp"
	"fmt"
	"strings"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/cluster/officer"
	"serasi/node/server/datadir"
	"serasi/node/server/restore/repair"
	"serasi/node/server/restore/restoreplan"
)

// CaseWords say what has happened to the balai.
func CaseWords(a *cli.App, c restoreplan.Case) string {
	return map[restoreplan.Case]string{
		restoreplan.DamagedFile: a.T("Basis data rusak.", "The database is damaged."),
		restoreplan.LostRootKey: a.T("Komputer ini tidak punya kunci induk folder data ini.",
			"This machine does not have the root key of this data folder."),
		restoreplan.NewDisk: a.T("Balai ini kembali dari server cadangan atau dari berkas cadangan.",
			"This balai returns from its backup peers or from a backup file."),
		restoreplan.Reverted:     a.T("Mesin ini dikembalikan ke snapshot.", "This machine was reverted to a snapshot."),
		restoreplan.LoneBalai:    a.T("Balai ini satu-satunya anggota federasinya.", "This balai is the only member of its federation."),
		restoreplan.LostMajority: a.T("Server inti tidak punya mayoritas.", "The voters have no majority."),
		restoreplan.AllLost:      a.T("Semua server federasi hilang.", "All servers of the federation are lost."),
		restoreplan.Superseded:   a.T("Federasi dipulihkan tanpa server ini.", "The federation was recovered without this node."),
		restoreplan.Replaced:     a.T("Server ini sudah diganti.", "This server was replaced."),
		restoreplan.Diverged:     a.T("Riwayat server ini berbeda dari yang lain.", "This node's history differs from the others'."),
		restoreplan.RefusedKeys:  a.T("Balai lain tidak menerima kunci server ini.", "The other balai do not accept the keys of this node."),
		restoreplan.BehindPeers: a.T("Server cadangan punya pekerjaan yang tidak ada di server ini.",
			"A backup peer has work that this node lacks."),
		restoreplan.LoneLedger: a.T("Berkas catatan antarbalai rusak, dan tidak ada balai lain yang menyimpannya.",
			"The ledger's files are damaged, and no other balai has them."),
		restoreplan.FailingLedger: a.T("Berkas catatan antarbalai rusak lagi.", "The ledger's files are damaged again."),
		restoreplan.Outdated: a.T("Balai lain punya peristiwa catatan antarbalai yang tidak ada di server inti yang berjalan.",
			"Another balai has ledger events that the running voters lack."),
	}[c]
}

func (g *guide) tellOfBackup() {
	b := g.inspected
	g.Tell(g.T("Cadangan %s, dibuat %s: %s", "A backup of %s, made %s: %s"), b.Code, g.Time(b.Made), g.backup)
	switch {
	case len(b.Members) == 0:
		g.Tell("%s", g.T("Cadangan ini tidak mengenal anggota lain.", "It knows no other member."))
	case b.KeysRefused:
		g.Tell("%s", g.T("Balai lain tidak lagi menerima kuncinya.", "The other balai no longer accept its keys."))
	case !g.facts.Backup.FindsLedger:
		g.Tell("%s", g.T("Tidak ada balai yang menjawab dengan catatan antarbalai. Jaringan di sini mungkin putus.",
			"No balai answers with the ledger. The network here may be down."))
	case !b.Newer.IsZero():
		g.Tell(g.T("Server cadangan punya pekerjaan sampai %s.", "The backup peers have the work until %s."), g.Time(b.Newer))
	case b.SilentPeer:
		g.Tell("%s", g.silentPeerWords())
	}
}

func (g *guide) silentPeerWords() string {
	return g.T("Satu server cadangan tidak menjawab, dan mungkin punya pekerjaan yang lebih baru.",
		"A backup peer does not answer, and may have later work.")
}

func (g *guide) repairWords() string {
	words := g.T("Seluruh basis data kembali ke salinan baik terbaru. Semua pekerjaan sesudahnya hilang. Tanpa server cadangan, penghapusan dan kerahasiaan sesudahnya harus diulang.",
		"The whole database goes back to the newest good copy. All later work is lost. Without backup peers, later erasures and changes of confidentiality must be repeated.")
	if datadir.RepairFillsGaps(g.Dir) {
		words = g.T("Catatan yang rusak diambil dari salinan baik terbaru. Tulisan sesudah salinan itu di bagian yang rusak hilang.",
			"The damaged records come from the newest good copy. Work in the damaged places after that copy is lost.")
	}
	if until := repair.NewestSource(g.Dir).Until; g.backup == "" && !until.IsZero() {
		words += fmt.Sprintf(g.T(" Salinan itu sampai %s.", " That copy reaches %s."), g.Time(until))
	}
	return words
}

// code is that of this balai, as far as it is known.
func (g *guide) code() string {
	return cmp.Or(string(g.checkup.Balai), g.inspected.Code, string(g.invitation.Code), g.T("KODE", "CODE"))
}

// whomToPhone names three balai of the backup, those that answer first.
func (g *guide) whomToPhone() string {
	var answering, silent []string
	for _, m := range g.inspected.Members {
		who := strings.TrimSpace(m.Code + " " + format.Plain(m.Phone))
		if m.HasLedger {
			answering = append(answering, who)
		} else {
			silent = append(silent, who)
		}
	}
	all := append(answering, silent...)
	if len(all) == 0 {
		return ""
	}
	return " (" + strings.Join(all[:min(len(all), 3)], ", ") + ")"
}

func (g *guide) invitationWords() string {
	return fmt.Sprintf(g.T("Telepon admin IT balai lain%s. Minta admin itu menjalankan serasi invite %s --wait, lalu mengirim berkas undangannya.",
		"Phone the IT admin of another balai%s. Have them run serasi invite %s --wait, and send you the invitation's file."),
		g.whomToPhone(), g.code())
}

func (g *guide) officerKeysWords() string {
	return g.T("Telepon admin pusat. Masing-masing mengirim berkas .pub dari kuncinya; kunci baru dibuat dengan serasi officer new.",
		"Phone the federation officers. Each sends the .pub file of their key; serasi officer new makes a new key.")
}

// questionWords returns what a person must know to answer, which may be nothing, and the question.
func (g *guide) questionWords(q restoreplan.Question) (why, question string) {
	switch q {
	case restoreplan.WhichBackup:
		return fmt.Sprintf(g.T("Folder %s tidak berisi server. Bila disk datanya hanya belum terpasang, berhenti di sini dan pasanglah.",
				"The folder %s holds no node. If its disk is only not mounted, stop here and mount it."), g.Dir),
			g.T("Berkas cadangan terbaru, atau foldernya (Enter: tidak ada)", "Newest backup file, or its folder (Enter: there is none)")
	case restoreplan.WhichInvitation:
		if g.facts.HasRequest {
			return "", g.T("Berkas undangan baru (Enter: lanjutkan permintaan yang lalu)",
				"File of a new invitation (Enter: go on with the earlier request)")
		}
		return g.invitationWords(), g.T("Berkas undangan (Enter: belum ada)", "File of the invitation (Enter: I have none)")
	case restoreplan.WhichOfficerKeys:
		return g.officerKeysWords(), g.T("Berkas kunci publik admin pusat", "Public key files of the federation officers")
	case restoreplan.WasReverted:
		return g.T("Mesin tidak selalu tahu bila datanya kembali ke kondisi yang lebih lama, misalnya ke snapshot atau salinan lama. Memindahkan folder data terkini ke disk lain tidak termasuk.",
				"A machine cannot always tell that its data went back to an earlier state, such as a snapshot or an old copy. Moving the current data folder to another disk does not count."),
			g.T("Apakah itu terjadi pada mesin ini? Jawab tidak bila serasi restore sudah memberi tautan pemeriksaan untuk itu.",
				"Has that happened to this machine? Say no if serasi restore has given review links for it already.")
	case restoreplan.NobodyJoined:
		return g.T("Cadangan lama juga tampak seperti ini. Bila ada balai yang bergabung sesudahnya, mendirikan lagi akan membelah federasi.",
				"An old backup looks the same. If a balai has joined since, founding again would split the federation."),
			g.T("Benarkah tidak ada balai yang bergabung sejak cadangan itu?", "Is it true that no balai has joined since that backup?")
	case restoreplan.UseFileNow:
		return g.T("Tanpa undangan hanya berkas ini yang dapat dipakai. Bila pekerjaan sesudahnya diambil nanti, petugas harus mencatat ulang yang mereka simpan sementara itu. Bila balai lain hanya mati atau belum punya mayoritas, tunggulah.",
				"Without an invitation only this file can be used. If you fetch later work afterwards, staff must enter again what they have saved meanwhile. If the other balai are only off or lack a majority, wait."),
			g.T("Pakai berkas ini sekarang? Jawab ya hanya bila tidak ada balai yang dapat mengundang, dan Anda tidak dapat menunggu.",
				"Use the file now? Say yes only if no balai can invite you, and you cannot wait.")
	default:
		return g.decisionWords(q)
	}
}

// decisionWords are questionWords for a node that exists.
func (g *guide) decisionWords(q restoreplan.Question) (why, question string) {
	switch q {
	case restoreplan.VotersAreLost:
		if group := g.checkup.Group; group != nil && len(group.Barred) > 0 { // no server is lost
			return g.awaitedWords(restoreplan.Majority), g.T("Sudahkah admin pusat memutuskan untuk memulihkan catatan antarbalai?",
				"Have the federation officers decided to recover the ledger?")
		}
		return g.awaitedWords(restoreplan.Majority), g.T("Sudahkah admin pusat memutuskan bahwa server itu hilang untuk selamanya?",
			"Have the federation officers decided that those servers are lost for good?")
	case restoreplan.RecoverAnyway:
		return g.awaitedWords(restoreplan.Election), g.T("Sudahkah admin pusat memutuskan untuk memulihkan catatan antarbalai?",
			"Have the federation officers decided to recover the ledger?")
	case restoreplan.RecoverAtMember:
		question = g.T("Sudahkah admin pusat memutuskan untuk memulihkan catatan antarbalai dari %s? Dengan itu peristiwanya tidak hilang.",
			"Have the federation officers decided to recover the ledger from %s? That keeps its events.")
		return g.awaitedWords(restoreplan.VoterWithEvents), fmt.Sprintf(question, g.ahead)
	case restoreplan.OverruleMember:
		why = g.T("Mengabaikan %s berarti melepaskan peristiwa itu, dan rujukan dapat hilang. "+
			"Itu hanya untuk server yang sudah hilang, atau yang tidak dipercaya.",
			"Overruling %s gives those events up, and can lose a transfer. It is only for a server that is lost too, or is not trusted.")
		question = g.T("Sudahkah admin pusat memutuskan untuk mengabaikan %s?", "Have the federation officers decided to overrule %s?")
		return fmt.Sprintf(why, g.ahead), fmt.Sprintf(question, g.ahead)
	case restoreplan.AllAreLost:
		return g.awaitedWords(restoreplan.Majority), g.T("Sudahkah admin pusat memutuskan bahwa semua server hilang, dan federasi mulai baru?",
			"Have the federation officers decided that all servers are lost, and that the federation begins anew?")
	case restoreplan.IsFounder:
		return g.T("Satu balai mendirikan federasi baru, lalu mengundang yang lain.",
				"One balai founds the new federation, and invites the others."),
			g.T("Apakah admin pusat memilih balai ini sebagai pendiri?", "Have the officers chosen this balai to found it?")
	case restoreplan.NewServerIsGone:
		return g.T("Server ini sudah diganti. Bila server ini kembali, yang baru berhenti, dan pekerjaan di sana tidak ada di sini.",
				"This server was replaced. If it returns, the new one stops, and the work done there is missing here."),
			g.T("Apakah server yang baru hilang untuk selamanya?", "Is the new server gone for good?")
	case restoreplan.OthersAreRight:
		return g.awaitedWords(restoreplan.Decision), g.T("Sudahkah admin pusat memutuskan bahwa riwayat balai lain yang berlaku?",
			"Have the federation officers decided that the others' history counts?")
	case restoreplan.OwnIsRight:
		return "", g.T("Sudahkah mereka memutuskan bahwa riwayat server ini yang berlaku, dan semua server lain sudah dihentikan?",
			"Have they decided that this node's history counts, and are all other nodes stopped?")
	case restoreplan.ReplaceFolder:
		return g.T("Salinan di server cadangan dapat menggantikan folder data ini. Tulisan di sini yang belum sampai ke sana didaftar per kasus, untuk dicatat ulang.",
				"The backup peers' copy can replace this data folder. What was written here and has not reached them is listed by case, for staff to enter again."),
			g.T("Ambil salinan itu?", "Fetch that copy?")
	case restoreplan.ForgotPassphrase:
		return "", g.T("Apakah sandi kunci induk terlupa?", "Is the passphrase of the root key forgotten?")
	default:
		return g.T("Akses menunggu pemeriksaan oleh dua orang.", "Access waits for its review by two people."),
			g.T("Apakah keduanya sudah memegang tautannya?", "Do both have their link?")
	}
}

// stepWords say what a step does and what is lost by it. A step without words needs no announcement.
func (g *guide) stepWords(action restoreplan.Action) string {
	if action == restoreplan.Repair {
		return g.repairWords()
	}
	return map[restoreplan.Action]string{
		restoreplan.Unlock: g.T("Lembar pemulihan membuka folder ini, lalu folder mendapat kunci induk baru. Tidak ada yang hilang. Jangan nyalakan mesin lama.",
			"The recovery sheet opens the folder, which gets a new root key. Nothing is lost. Never run the old machine again."),
		restoreplan.AskPeers: g.T("Menanyai server cadangan apakah ada pekerjaan yang lebih baru.",
			"Asking the backup peers whether they have later work."),
		restoreplan.FromFile: fmt.Sprintf(g.T("Server dibangun dari berkas itu. Pekerjaan sesudah %s tidak ada di dalamnya. Jangan nyalakan server lama.",
			"The node is built from that file. Work after %s is not in it. Keep the old server off."), g.Time(g.inspected.Made)),
		restoreplan.Fetch: g.T("Admin pusat menyetujui kunci baru, lalu semuanya diambil dari server cadangan. Biasanya hanya beberapa detik terakhir yang hilang.",
			"The federation officers approve new keys, and the backup peers give all back. Usually only the last seconds of work are lost."),
		restoreplan.SetAside: g.T("Server berhenti, dan folder datanya diberi nama lain. Petugas tidak dapat bekerja sampai admin pusat menyetujui. Pastikan dua admin pusat siap. Bila halaman masih terbuka, minta perawat mencetak daftar obat tiap asrama dahulu.",
			"The node stops, and its data folder is renamed. Staff cannot work until the federation officers have approved. Have two officers ready. If the pages still open, have the nurses print the medicine list of each dormitory first."),
		restoreplan.Rejoin: g.T("Server kembali sebagai generasi baru. Kasusnya tetap.", "The node returns as a new instance. Its cases stay."),
		restoreplan.RejoinInvited: g.T("Server kembali dengan kunci baru, yang disetujui admin pusat. Kasusnya tetap.",
			"The node returns with new keys, which the federation officers approve. Its cases stay."),
		restoreplan.Found: fmt.Sprintf(g.T("Balai ini mendirikan catatan antarbalai baru dengan kunci %s. Kasusnya tetap; rujukan yang terbuka harus diulang.",
			"This balai founds a new ledger with the keys %s. Its cases stay; open handoffs must be offered again."), strings.Join(g.officers, ", ")),
		restoreplan.Move: g.T("Balai ini bergabung dengan federasi baru. Kasusnya tetap; rujukan yang terbuka harus diulang.",
			"This balai joins the new federation. Its cases stay; open handoffs must be offered again."),
		restoreplan.Request: g.T("Admin pusat harus menandatangani pemulihan dari server ini.",
			"The federation officers must sign a recovery from this node."),
		restoreplan.Recover: g.T("Federasi mulai lagi dari server ini. Langkah rujukan yang hanya ada di server yang hilang ikut hilang.",
			"The federation goes on from this node. Steps of handoffs that only the lost servers had are lost."),
		restoreplan.Overrule: g.T("Server ini kembali memberi suara. Tiap server inti memutuskan itu sendiri-sendiri.",
			"This node votes again. Each voter decides that for itself."),
		restoreplan.Suspend: g.T("Akses yang berakhir sesudah snapshot berlaku lagi, jadi semua akses ditangguhkan. Pekerjaan sejak snapshot dibuat sampai mesin dikembalikan tidak ada di sini.",
			"Access that ended after the snapshot is back, so all access is suspended. The work between the snapshot and the revert is missing here."),
	}[action]
}

// NodeWaitWords promise no answer from the other balai, because after a lost majority there may be none.
func NodeWaitWords(a *cli.App, facts restoreplan.Facts) string {
	network := a.T(" Jaringannya harus tersambung.", " Its network must be connected.")
	switch {
	case facts.AwaitsOnlyPeers():
		words := a.T("Server bertanya apakah server cadangan punya pekerjaan yang lebih baru. Tanpa jawaban, pemulihan berlanjut dalam %d detik.",
			"The node asks its backup peers whether they have later work. Without an answer, the restore goes on within %d seconds.")
		return fmt.Sprintf(words, int(restoreplan.PeersTime.Seconds())) + network
	case facts.Done[restoreplan.Recover]:
		return a.T("Menunggu server melanjutkan catatan antarbalai.", "Waiting for the node to go on with the ledger.") + network
	}
	return a.T("Menunggu server menyusul balai lain, atau mendapati bahwa mereka tidak menjawab.",
		"Waiting for the node to catch up with the other balai, or to find that they are silent.") + network
}

// awaitedWords name the one thing that is missing, and whom to phone.
func (g *guide) awaitedWords(what restoreplan.Awaited) string {
	return map[restoreplan.Awaited]string{
		restoreplan.TheNode:      NodeWaitWords(g.App, g.facts),
		restoreplan.AnInvitation: g.T("Menunggu undangan. ", "Waiting for an invitation. ") + g.invitationWords(),
		restoreplan.OfficerKeys:  g.T("Menunggu kunci publik admin pusat. ", "Waiting for the officers' public keys. ") + g.officerKeysWords(),
		restoreplan.Approval: g.T("Menunggu persetujuan. Telepon admin pusat, dan bacakan kode verifikasinya.",
			"Waiting for approval. Phone the federation officers, and read them the fingerprint."),
		restoreplan.Answers: fmt.Sprintf(g.T("Menunggu tanda tangan. Telepon admin pusat, kirim %s, lalu salin berkas %s dari mereka ke folder ini.",
			"Waiting for signatures. Phone the federation officers, send them %s, and copy their %s files into this folder."),
			g.requestStem()+officer.RequestSuffix, officer.AnswerSuffix),
		restoreplan.Decision: g.T("Riwayat server ini berbeda dari yang lain, dan mungkin justru yang benar. Telepon admin pusat, yang memutuskannya.",
			"This node's history differs from the others', and may be the right one. Phone the federation officers, who decide that."),
		restoreplan.Majority: cmp.Or(format.Plain(g.checkup.NoMajority), g.T(
			"Tidak ada server inti yang dapat memimpin, atau menerima server ini. Telepon admin pusat.",
			"No voter can lead, or take this node in. Phone the federation officers.")),
		restoreplan.Election: g.T(
			"Sebagian besar server inti menjawab, tetapi tidak ada yang terpilih memimpin. Minta semua server inti dinyalakan, dan jamnya diperiksa. "+
				"Bila tetap begitu, telepon admin pusat untuk pemulihan. Biarkan semua server berjalan sampai serasi restore menyebut mana yang harus berhenti.",
			"Most voters answer, but they elect no leader. Have all voters switched on, and their clocks checked. "+
				"If that does not help, phone the federation officers for a recovery. Keep all nodes running until serasi restore names those to stop."),
		restoreplan.RecoveryElsewhere: g.T(
			"Hanya server ini yang server inti, dan balai lain mungkin punya catatan yang lebih panjang. Biarkan jaringan di sini terputus. "+
				"Telepon admin pusat: di balai lain, serasi restore harus menganggap server ini hilang. Lalu sambungkan jaringan.",
			"This node is the only voter, and another balai may have the longer ledger. Keep the network here disconnected. "+
				"Phone the federation officers: at another balai, serasi restore must treat this server as lost. Then connect the network."),
		restoreplan.VoterWithEvents: fmt.Sprintf(g.T(
			"%s punya peristiwa catatan antarbalai yang tidak ada di server inti yang berjalan, jadi tidak ada yang terpilih memimpin. "+
				"Minta semua server inti dinyalakan: satu yang punya peristiwa itu sudah cukup. Bila tidak ada yang kembali, telepon admin pusat.",
			"%s has ledger events that the running voters lack, so they elect no leader. "+
				"Have all voters switched on: one with those events is enough. If none returns, phone the federation officers."), g.ahead),
		restoreplan.RecoveryAtMember: fmt.Sprintf(g.T(
			"Telepon admin IT %s. Di sana, serasi restore harus menganggap semua server inti hilang. Biarkan server ini berjalan.",
			"Phone the IT admin of %s. There, serasi restore must treat all voters as lost. Keep this node running."), g.ahead),
		restoreplan.OtherOverrulings: fmt.Sprintf(g.T(
			"Belum ada yang terpilih memimpin. Telepon server inti lain: bila serasi doctor di sana menyebut %s, "+
				"serasi restore harus mengabaikannya di sana juga.",
			"There is no leader yet. Phone the other voters: where serasi doctor names %s, serasi restore must overrule it too."), g.ahead),
		restoreplan.Review: g.T("Menunggu pemeriksaan akses. Telepon kepala balai dan orang kedua.",
			"Waiting for the review of access. Phone the head and the second person."),
		restoreplan.HeadsDecision: g.T("Server cadangan tidak menerima pekerjaan baru. Telepon kepala balai, yang dapat mengizinkan semua pekerjaan di /server-lama, atau mengabaikan salinan itu di /titipan.",
			"The backup peers take no new work. Phone the head, who can allow all work under /server-lama, or give that copy up under /titipan."),
		restoreplan.NewServer: g.T("Arahkan petugas ke server yang baru. Telepon kepala balai, yang mengekspor tulisan di sini lewat /server-lama.",
			"Send staff to the new server. Phone the head, who exports what was written here under /server-lama."),
		restoreplan.AnotherFault: g.T("Bereskan dahulu gangguan di atas. Bila perlu bantuan, telepon admin pusat, dan kirim berkas dari serasi support.",
			"Fix the fault above first. For help, phone the federation officers, and send the file from serasi support."),
	}[what]
}
