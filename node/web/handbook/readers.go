package handbook

import (
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/staffing"
)

// A Reader is a kind of people with a part of the handbook. Parts share tasks.
type Reader struct {
	Name  string   // in addresses, and in the catalogue after "handbook.reader."
	First []string // the tasks to learn first, in their order
	Later []string // the tasks to look up when they arise

	roles []domain.Role
}

// Partner is the one reader who is not of the staff. No task of this part leads to another part.
var Partner = Reader{
	Name:  "mitra",
	First: strings.Fields("mitra-masuk mitra-mengirim mitra-kabar"),
}

// Readers are all parts. Somebody with several roles is the first reader that fits.
var Readers = []Reader{
	{
		Name:  "kepala",
		First: strings.Fields("memimpin menjawab-rujukan menandatangani menutup-bulan menyiapkan-balai"),
		Later: strings.Fields("bahaya kasus-rahasia serah-terima kotak-masuk hari-libur edaran mengatur-loket akun aplikasi-mitra kabar-otomatis " +
			"daftar-kasus banyak-kasus kelompok jaga usulan nasional tanya-balai hak-data diteruskan bukti-tanggung-jawab " +
			"masa-berlaku menyusun-formulir menggabungkan-balai mulai gangguan"),
		roles: []domain.Role{domain.Head, domain.Supervisor},
	},
	{
		Name:  "peksos",
		First: strings.Fields("mulai tanpa-ktp kasus asesmen rencana layanan bahaya merujuk mengakhiri"),
		Later: strings.Fields("kotak-masuk kiriman-mitra persetujuan keluarga telusur asrama mencari-tempat menjawab-rujukan serah-terima merujuk-ke-mitra " +
			"daftar-kasus banyak-kasus kelompok menandatangani ganda " +
			"salah-input kasus-rahasia meninggal usulan alat-bantu kursus penjangkauan obat kunjungan kerja-lapangan gangguan"),
		roles: []domain.Role{domain.Worker},
	},
	{
		Name:  "loket",
		First: strings.Fields("mulai loket tanpa-ktp kotak-masuk"),
		Later: strings.Fields("kiriman-mitra gangguan"),
		roles: []domain.Role{domain.FrontDesk},
	},
	{
		Name:  "profesi",
		First: strings.Fields("mulai dampingan bahaya"),
		Later: strings.Fields("obat kunjungan alat-bantu kursus gangguan"),
		roles: []domain.Role{staffing.Psychologist, staffing.Nurse, staffing.Therapist, staffing.Carer, staffing.Instructor, staffing.Companion},
	},
	{
		Name:  "kantor",
		First: strings.Fields("mulai"),
		Later: strings.Fields("menandatangani hak-data diteruskan akun nasional tanya-balai gangguan"),
		roles: []domain.Role{staffing.Secretariat, domain.DPO, domain.Auditor, domain.AdminIT, staffing.Watcher, staffing.Ministry},
	},
	Partner,
}

// ReaderWith returns the reader who has one of these roles, or a Reader without name and tasks.
func ReaderWith(roles []domain.Role) Reader {
	for _, r := range Readers {
		if slices.ContainsFunc(roles, func(role domain.Role) bool { return slices.Contains(r.roles, role) }) {
			return r
		}
	}
	return Reader{}
}

// Tasks are the whole part, in its order.
func (r Reader) Tasks() []string { return slices.Concat(r.First, r.Later) }

// Has reports whether a task is in this part.
func (r Reader) Has(task string) bool {
	return slices.Contains(r.First, task) || slices.Contains(r.Later, task)
}

// After returns the task to learn after this one, or "".
func (r Reader) After(task string) string {
	if i := slices.Index(r.First, task); i >= 0 && i+1 < len(r.First) {
		return r.First[i+1]
	}
	return ""
}
