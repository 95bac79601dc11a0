package healthcmd

import (
	"cmp"
	"fmt"
	"strings"

	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
	"serasi/node/cluster/health"
)

// These words are for a terminal. Scripts get the ones that they have always got.

func (a Commands) statusForPeople(s client.Status, cases string) []string {
	r := s.Raft
	voters := fmt.Sprintf(a.T("%d dari %d terjangkau; rujukan memerlukan %d", "%d of %d are reachable; a handoff needs %d"),
		r.Reachable, r.Voters, r.Voters/2+1)
	clock := fmt.Sprintf(a.T("selisih %+.1f detik dari server lain", "differs from the other nodes by %+.1f s"), s.Clock.Offset)
	return []string{
		"Balai", s.Balai,
		a.T("Versi", "Version"), s.Version,
		a.T("Id federasi", "Federation id"), s.Federation,
		a.T("Petugas dapat bekerja", "Staff can work"), format.Either(s.Indexed, a.T("ya", "yes"), a.T("belum", "not yet")),
		a.T("Rujukan antarbalai", "Handoffs to other balai"),
		a.handoffState(s, a.T("berjalan", "are possible"), a.T("menunggu pemimpin", "wait for a leader")),
		a.T("Pemimpin terpilih", "Elected leader"), cmp.Or(r.Leader, a.T("tidak ada", "none")),
		a.T("Server inti", "Voting nodes"), format.Either(r.Voters > 0, voters, ""),
		a.T("Server ini", "This node"), a.part(r.Role),
		a.T("Jaringan", "Network"), s.Reached,
		a.T("Catatan antarbalai", "Shared ledger"),
		fmt.Sprintf(a.T("sampai peristiwa %d, hash %.16s", "up to event %d, hash %.16s"), s.Ledger.Index, s.Ledger.Hash),
		a.T("Masih harus disusul", "Entries to catch up on"), format.IfPositive(r.Lag),
		a.T("Kotak keluar", "Outbox"), fmt.Sprintf(a.T("%d menunggu dikirim", "%d waiting to be sent"), s.Outbox.Pending),
		a.T("Kasus", "Cases"), cases,
		"Disk", fmt.Sprintf(a.T("sisa %.1f GB dari %.1f GB", "%.1f GB free of %.1f GB"), float64(s.Disk.Free)/1e9, float64(s.Disk.Total)/1e9),
		a.T("Jam", "Clock"), format.Either(s.Clock.Trusted, clock, ""),
		a.T("Berjalan sejak", "Running since"), a.Time(s.Started),
	}
}

// dayMarks replaces the stored letters with the marks that doctor uses.
func (a Commands) dayMarks(days string) string {
	return format.Either(a.ForPeople(), strings.NewReplacer("m", "!", "G", "X").Replace(days), days)
}

func (a Commands) watchLegend() []string {
	return []string{
		a.T("CADANGAN: yang terakhir dibuat. DISK: bagian yang terpakai. JAM: selisihnya. TERLAMBAT: jumlah rujukan.",
			"BACKUP: the last one made. DISK: the share in use. CLOCK: how far it is off. LATE: overdue handoffs."),
		a.T("HARI: satu tanda satu hari, hari ini paling kanan: (.) normal, (!) perlu perhatian, (X) gangguan, (-) tidak diketahui.",
			"DAYS: one mark for each day, with today at the right: (.) healthy, (!) needs fixing, (X) critical, (-) unknown."),
	}
}

// aloneWords says how long the node can work without the others, and what ends that.
func (a Commands) aloneWords(c health.Checkup) string {
	switch {
	case !a.ForPeople():
		return fmt.Sprintf(a.T("Server ini dapat bekerja sendiri %d hari; batasnya: %s.", "This node can work alone for %d days; limit: %s."),
			c.Alone.Days, c.Alone.Limit)
	case c.Alone.Limit == a.Translate("disk"):
		return fmt.Sprintf(a.T("Tanpa balai lain, server ini dapat bekerja %d hari lagi. Sesudah itu disknya penuh.",
			"Without the other balai, this node could work for %d more days. Then its disk would be full."), c.Alone.Days)
	}
	return fmt.Sprintf(a.T(
		"Tanpa balai lain, server ini dapat bekerja %d hari lagi. Sesudah itu kasus yang pernah diserahkan atau diajukan "+
			"hanya dapat diberi catatan susulan. Membaca, penerimaan, obat, dan semua kasus lain tetap berjalan.",
		"Without the other balai, this node could work for %d more days. Then cases that were ever transferred or offered "+
			"take only addenda, and no edits. Reading, intake, medicines and all other cases go on."),
		c.Alone.Days)
}

func (a Commands) lastAlertFormat() string {
	english := format.Either(a.ForPeople(), "The last alert through the setting %s was sent on %s.", "The last alert through %s left %s.")
	return a.T("Notifikasi terakhir lewat %s terkirim %s.", english)
}
