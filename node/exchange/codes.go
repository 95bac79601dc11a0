package exchange

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/casework"
)

// code reads a cell that names something of a list.
func (r *rowReader) code(t Target, s string) {
	switch t {
	case "cluster":
		code, ok := clusterNamed(s, r.Today)
		if !ok {
			r.fault("is no cluster; there are: %s", casework.Joined(ClusterNames(r.Today)))
		}
		r.in.Cluster = code
	case "ppks":
		r.categories(s)
	case "ragam":
		r.ragams(s)
	case "urgency":
		r.urgency(s)
	case "stage":
		r.stage(s)
	case "reason":
		r.reason(s)
	}
}

// ClusterNames are the clusters in force on the day of at, by code and name.
func ClusterNames(at time.Time) (all []string) {
	for _, c := range casework.Clusters(at) {
		all = append(all, c.Code+" "+c.Name.ID)
	}
	return all
}

func clusterNamed(s string, at time.Time) (string, bool) {
	for _, c := range casework.Clusters(at) {
		if strings.EqualFold(s, c.Code) || strings.EqualFold(s, c.Name.ID) {
			return c.Code, true
		}
	}
	return "", false
}

// parts splits what people write into one cell: "05; 07" or "fisik/mental".
func parts(s string, by string) []string {
	var out []string
	for _, p := range strings.FieldsFunc(s, func(r rune) bool { return strings.ContainsRune(by, r) }) {
		if p = strings.TrimSpace(p); p != "" {
			out = append(out, p)
		}
	}
	return out
}

func (r *rowReader) categories(s string) {
	if c, ok := categoryNamed(s); ok { // a name may hold a comma
		r.in.PPKS = append(r.in.PPKS, c)
		return
	}
	for _, p := range parts(s, ",;/+&\n") {
		c, ok := categoryNamed(p)
		if !ok {
			r.fault("%s", noCategory(p))
			return
		}
		if !slices.Contains(r.in.PPKS, c) {
			r.in.PPKS = append(r.in.PPKS, c)
		}
	}
}

// noCategory names the categories that p may have meant, and where all of them stand.
func noCategory(p string) string {
	var all []string
	for _, c := range casework.Categories() {
		all = append(all, c.Name.ID)
	}
	var near []string
	for _, name := range casework.Nearest(p, all) {
		code, _ := categoryNamed(name)
		near = append(near, code+" "+name)
	}
	if len(near) == 0 {
		return "is no category of the 26: write 01 to 26, as on the form for a new case"
	}
	return "is no category of the 26; perhaps: " + strings.Join(near, ", ")
}

func categoryNamed(s string) (string, bool) {
	s = strings.TrimSuffix(s, ".0")
	if n, err := strconv.Atoi(s); err == nil && n > 0 && n < 100 {
		s = string([]byte{byte('0' + n/10), byte('0' + n%10)}) // 5 was 05 before a spreadsheet saw it
	}
	for _, c := range casework.Categories() {
		if s == c.Code || strings.EqualFold(s, c.Name.ID) || strings.EqualFold(s, c.Code+" "+c.Name.ID) {
			return c.Code, true
		}
	}
	return "", false
}

// formerRagam are words that offices still write.
var formerRagam = map[string]string{
	"tuna daksa":        "fisik",
	"tunadaksa":         "fisik",
	"daksa":             "fisik",
	"tuna netra":        "sensorik",
	"tunanetra":         "sensorik",
	"netra":             "sensorik",
	"tuna rungu":        "sensorik",
	"tunarungu":         "sensorik",
	"rungu":             "sensorik",
	"wicara":            "sensorik",
	"rungu wicara":      "sensorik",
	"tuna rungu wicara": "sensorik",
	"tuna grahita":      "intelektual",
	"tunagrahita":       "intelektual",
	"grahita":           "intelektual",
	"down syndrome":     "intelektual",
	"eks psikotik":      "mental",
	"psikososial":       "mental",
	"odgj":              "mental",
	"gangguan jiwa":     "mental",
}

func (r *rowReader) ragams(s string) {
	for _, p := range parts(s, ",;/+&\n") {
		p = strings.TrimPrefix(strings.ToLower(p), "disabilitas ")
		p = cmp.Or(formerRagam[p], p)
		switch {
		case slices.Contains(casework.Ragams, p):
			if !slices.Contains(r.in.Ragam, p) {
				r.in.Ragam = append(r.in.Ragam, p)
			}
		case p == "ganda" || p == "multi" || p == "ganda/multi":
			r.doubt("says that there are several kinds, and not which; they can be added later")
		case p == "tidak" || p == "non disabilitas" || p == "bukan":
		default:
			r.fault("is no kind of disability: fisik, intelektual, mental or sensorik")
			return
		}
	}
}

func (r *rowReader) urgency(s string) {
	switch strings.ToLower(s) {
	case "24 jam", "24h", "darurat", "gawat":
		r.in.Urgency = casework.Within24h
	case "3 hari", "3d", "mendesak", "segera", "ya":
		r.in.Urgency = casework.Within3d
	case "biasa", "normal", "tidak", "tidak mendesak":
		r.in.Urgency = casework.NotUrgent
	default:
		r.fault("is no urgency: 24 jam, 3 hari or biasa")
	}
}

var stageWords = []string{"akses", "kesepakatan", "asesmen", "perencanaan", "implementasi", "monitoring", "terminasi"}

func (r *rowReader) stage(s string) {
	low := strings.ToLower(strings.TrimSuffix(s, ".0"))
	if n, err := strconv.Atoi(strings.Fields(low + " x")[0]); err == nil && n >= 1 && n <= 7 {
		r.legacy.Stage = casework.Stage(n)
		return
	}
	for i, w := range stageWords {
		if strings.Contains(low, w) || w == "terminasi" && strings.Contains(low, "pascalayanan") {
			r.legacy.Stage = casework.Stage(i + 1)
			return
		}
	}
	// PROGRES 5.0 and what each office made of it: it is kept, not lost.
	r.notes = append(r.notes, r.heading()+": "+s)
	r.doubt("is no stage of ATENSI; it was kept as a note")
}

var formerReasons = map[string]string{
	"meninggal":           "meninggal dunia",
	"wafat":               "meninggal dunia",
	"melarikan diri":      "meninggalkan balai tanpa izin",
	"kabur":               "meninggalkan balai tanpa izin",
	"tanpa izin":          "meninggalkan balai tanpa izin",
	"kembali ke keluarga": "reunifikasi",
	"pulang ke keluarga":  "reunifikasi",
	"dipulangkan":         "reunifikasi",
	"selesai":             "tujuan tercapai",
	"lulus":               "tujuan tercapai",
	"mandiri":             "tujuan tercapai",
	"mengundurkan diri":   "mengundurkan diri",
}

// reason reads an ending. "dirujuk" needs a handoff that says so, so it is kept
// as a note here.
func (r *rowReader) reason(s string) {
	low := strings.ToLower(s)
	low = cmp.Or(formerReasons[low], low)
	if slices.Contains(casework.Endings, low) && low != casework.EndedReferred {
		r.legacy.Reason = low
		return
	}
	r.legacy.Reason = "lainnya"
	r.notes = append(r.notes, r.heading()+": "+s)
}
