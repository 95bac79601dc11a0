package handbook

import (
	"maps"
	"path"
	"slices"
	"strings"
)

// tasksOfPages says which task explains a page, by its route. A page without a row has that of the
// nearest page above it. Of several tasks a reader gets the first that is in their part.
var tasksOfPages = map[string]string{
	"/kasus/saring":    "daftar-kasus",
	"/kasus/rekap":     "daftar-kasus",
	"/kasus/tersimpan": "daftar-kasus",

	"/{$}":   "memimpin loket dampingan mulai",
	"/tugas": "mulai",
	"/draf":  "mulai",

	"/kasus/{id}/tugas/{row}": "mulai",
	"/masuk":                  "mulai",
	"/awal":                   "mulai",
	"/akun":                   "mulai",
	"/tampilan":               "mulai",
	"/tutup":                  "mulai",
	"/latihan":                "mulai",

	"/loket":       "loket tanpa-ktp",
	"/loket/nomor": "loket",
	"/loket/meja":  "mengatur-loket",
	"/loket/bulan": "mengatur-loket",
	"/layar":       "mengatur-loket",
	"/kotak":       "kotak-masuk",
	"/permintaan":  "kotak-masuk",
	"/kiriman":     "kiriman-mitra",
	"/pengaduan":   "kotak-masuk",

	"/kasus":                  "kasus",
	"/kasus/baru":             "tanpa-ktp",
	"/kasus/terdaftar":        "tanpa-ktp",
	"/kasus/{id}/klaim":       "tanpa-ktp",
	"/kasus/{id}/adminduk":    "usulan",
	"/kasus/{id}/program":     "usulan",
	"/kasus/{id}/ganda":       "ganda",
	"/kasus/{id}/asesmen":     "asesmen",
	"/kasus/{id}/formulir":    "asesmen",
	"/kasus/{id}/tahap":       "rencana",
	"/kasus/{id}/rencana":     "rencana",
	"/kasus/{id}/layanan":     "layanan",
	"/kasus/{id}/obat":        "obat",
	"/kasus/{id}/hunian":      "asrama",
	"/kasus/{id}/orang":       "keluarga",
	"/kasus/{id}/kerabat":     "keluarga",
	"/kasus/{id}/anggota":     "keluarga",
	"/kasus/{id}/persetujuan": "persetujuan",
	"/kasus/{id}/bahaya":      "bahaya",
	"/kasus/{id}/kejadian":    "bahaya",
	"/kasus/{id}/tanya":       "mencari-tempat",
	"/kasus/{id}/rujuk":       "merujuk",
	"/kasus/{id}/rujuk/mitra": "merujuk-ke-mitra",
	"/kasus/{id}/terminasi":   "mengakhiri",
	"/kasus/{id}/selesai":     "mengakhiri",
	"/kasus/{id}/salah-input": "salah-input",
	"/kasus/{id}/buka-lagi":   "mengakhiri",
	"/kasus/{id}/kembalikan":  "rencana",
	"/kasus/{id}/peringatan":  "ganda",
	"/kasus/{id}/kematian":    "meninggal",
	"/kasus/{id}/rahasia":     "kasus-rahasia",
	"/kasus/{id}/darurat":     "kasus-rahasia",
	"/kasus/{id}/dasar":       "persetujuan",
	"/kasus/{id}/privasi":     "hak-data",
	"/kasus/{id}/akses":       "hak-data",
	"/kasus/{id}/arsip":       "hak-data",
	"/kasus/{id}/tugaskan":    "memimpin",
	"/kasus/{id}/piket":       "memimpin",
	"/piket":                  "memimpin",
	"/unit-kerja":             "memimpin",
	"/bahaya":                 "bahaya",
	"/hunian":                 "asrama",
	"/masa-berlaku":           "masa-berlaku",
	"/izin/perpanjang":        "masa-berlaku",
	"/izin":                   "kasus-rahasia",
	"/rahasia":                "kasus-rahasia",

	"/tanggung-jawab/{id}": "bukti-tanggung-jawab",

	"/direktori":              "merujuk",
	"/rujukan":                "merujuk",
	"/rujukan/{id}":           "menjawab-rujukan",
	"/bersama":                "banyak-kasus",
	"/kasus/bersama":          "banyak-kasus",
	"/kedatangan":             "kelompok",
	"/rujukan/kelompok":       "kelompok",
	"/pertanyaan":             "menjawab-rujukan",
	"/rujukan/{id}/{langkah}": "serah-terima",
	"/rujukan/pengantar":      "serah-terima",
	"/rujukan/disiapkan":      "menandatangani",
	"/rujukan/luar":           "merujuk-ke-mitra",
	"/surat":                  "menandatangani",
	"/ekspedisi":              "menandatangani",
	"/v":                      "menandatangani",

	"/dampingan":               "dampingan",
	"/wisma":                   "jaga",
	"/penugasan":               "jaga",
	"/sesi-kelompok":           "jaga",
	"/kursus/{row}/hadir":      "jaga",
	"/dampingan/{id}/obat":     "obat",
	"/dampingan/{id}/kejadian": "bahaya",
	"/lapangan":                "kunjungan",
	"/lapangan/aturan":         "kerja-lapangan",
	"/lapangan/bawa":           "kerja-lapangan",
	"/lapangan/isian":          "kerja-lapangan",
	"/privasi/telepon":         "kerja-lapangan",
	"/sertifikat":              "kunjungan",
	"/bengkel":                 "alat-bantu",
	"/kursus":                  "kursus",
	"/telusur":                 "telusur",
	"/kasus/{id}/telusur":      "telusur",
	"/penjangkauan":            "penjangkauan",
	"/usulan":                  "usulan",
	"/daftar-balai":            "usulan",

	"/laporan":               "menutup-bulan",
	"/nasional":              "nasional",
	"/tanya-balai":           "tanya-balai",
	"/arus":                  "tanya-balai",
	"/pengaturan":            "menyiapkan-balai",
	"/direktori/nama":        "menyiapkan-balai",
	"/direktori/balai":       "menyiapkan-balai",
	"/direktori/lokasi":      "menyiapkan-balai",
	"/hunian/asrama":         "menyiapkan-balai",
	"/surat/pengaturan":      "menyiapkan-balai",
	"/formulir":              "menyiapkan-balai",
	"/layanan":               "menyiapkan-balai",
	"/susun-formulir":        "menyusun-formulir",
	"/formulir-kosong":       "menyusun-formulir",
	"/penggabungan":          "menggabungkan-balai",
	"/edaran":                "edaran",
	"/kalender":              "hari-libur",
	"/permintaan/pengaturan": "mengatur-loket",
	"/mitra":                 "akun",
	"/impor":                 "menyiapkan-balai",
	"/privasi":               "hak-data",
	"/privasi/terusan":       "diteruskan",
	"/jejak":                 "hak-data",
	"/pegawai":               "akun",
	"/pengguna":              "akun",
	"/penegasan":             "akun",

	"/mitra/{mitra}/webhook":  "kabar-otomatis",
	"/aplikasi":               "aplikasi-mitra",
	"/mitra/{mitra}/aplikasi": "aplikasi-mitra",

	"/kasus/{id}/privasi/pemegang": "diteruskan",

	"/antrean":     "gangguan",
	"/pemulihan":   "gangguan",
	"/pantau":      "gangguan",
	"/anggota":     "gangguan",
	"/konsensus":   "gangguan",
	"/cadangan":    "gangguan",
	"/server-lama": "gangguan",
	"/titipan":     "gangguan",

	"/meja":                             "mitra-kabar",
	"/meja/masuk":                       "mitra-masuk",
	"/meja/awal":                        "mitra-masuk",
	"/meja/akun":                        "mitra-masuk",
	"/meja/kirim":                       "mitra-mengirim",
	"/meja/kiriman/{kiriman}":           "mitra-mengirim",
	"/meja/kiriman/{kiriman}/kunjungan": "mitra-kabar",
	"/balas":                            "mitra-kabar",
}

// TaskAt returns the task that explains the page with this route to r, or "". If none of the
// page's tasks is in r's part, it is the last of them.
func (r Reader) TaskAt(route string) (task string) {
	for len(route) > 1 && tasksOfPages[route] == "" {
		route = path.Dir(route)
	}
	for task = range strings.FieldsSeq(tasksOfPages[route]) {
		if r.Has(task) {
			break
		}
	}
	return task
}

// ExplainedRoutes returns the routes that have a row of their own.
func ExplainedRoutes() []string { return slices.Sorted(maps.Keys(tasksOfPages)) }
