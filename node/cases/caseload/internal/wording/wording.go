// Package wording holds the words for the fields of a case file that a node of release 0.1 drops.
package wording

import (
	"regexp"
	"strings"
)

// Lines say those fields in Indonesian, as all of the file is. A row gets a line if it has the
// field of one of the parts. Every reader of the case reads the lines, so only rows that all of
// them read anyway may stand here.
var Lines = []struct {
	Rows  string // path in the JSON of a Bundle
	Head  string
	Parts []string
}{
	{"care.members.data", "Anggota keluarga", []string{
		"{name}", "{role}", "jenis kelamin {sex}", "lahir {born}", "{persons} orang",
		"kebutuhan {need}", "sejak {since}", "tidak lagi sejak {until}",
	}},
	{"care.discharges.data", "Terminasi, menuju {destination}", []string{"tanggal {day}"}},
	{"care.plans.data.goals", "Tujuan {aim}", []string{"{kind}", "{sessions} kali"}},
	{"care.programmes.data", "Program {code}, dilihat {seen}", []string{"{name}"}},
	{"care.provisions.data", "Alat bantu atau kursus {item}", []string{
		"diukur {workshop.measured}", "ukuran {workshop.measures}", "dibuat {workshop.made}", "dicoba {workshop.fitted}",
		"dijanjikan {workshop.promised}", "janji temu {workshop.appointment}", "pukul {workshop.hour}", "catatan {workshop.note}",
		"dipesan di {order.balai}", "pesanan {order.state}", "lulus {passed}",
	}},
	{"care.services.data", "Layanan {activity} {day}", []string{"barang {item}", "nilai Rp{value}"}},
	{"care.visits.data", "Kunjungan pascalayanan {day}", []string{"meninggal {died}"}},
	{"care.stays.data.away", "Di luar balai sejak {from}", []string{"pergi {leftAt}", "kembali {backAt}"}},
	{"care.tasks.data", "Tugas {what} {due}", []string{"pukul {at}", "di {place}"}},
	{"filled.sheets.signatures", "Tanda tangan {profession} {name} {at}", []string{"nama diketik oleh {typedBy}", "sebagai {role}"}},
	{"steps", "Baris riwayat {at}", []string{"ditulis {written}", "tiba {arrived}", "{clock}", "{cancelled}"}},
}

// Codes are the words for the values of those fields that hold a code.
var Codes = map[string]map[string]string{
	"role": {
		"head": "kepala keluarga", "spouse": "pasangan", "child": "anak", "parent": "orang tua", "relative": "kerabat", "resident": "warga",
	},
	"order.state": {
		"queued": "belum sampai", "taken": "diterima", "sent": "dikirim", "declined": "ditolak",
		"unsupported": "tidak sampai", "expired": "tidak dijawab", "withdrawn": "ditarik", "gone": "berakhir",
	},
	"cancelled": {"true": "penutupan yang dibatalkan"},
	"clock":     {"true": "jam simpul salah, periksa tanggalnya"},
}

// Placeholder matches a field in a head or a part.
var Placeholder = regexp.MustCompile(`\{[\w.]+\}`)

// Fields returns the paths of all fields that the parts of Lines say.
func Fields() (paths []string) {
	for _, line := range Lines {
		for _, field := range Placeholder.FindAllString(strings.Join(line.Parts, " "), -1) {
			paths = append(paths, line.Rows+"."+strings.Trim(field, "{}"))
		}
	}
	return paths
}
