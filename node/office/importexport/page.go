package importexport

import (
	"cmp"
	"encoding/json"
	"fmt"
	"html/template"
	"io"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/copyrules"
	"serasi/node/domain/forms"
	"serasi/node/office/report"
)

// page is what index.html shows. It is Indonesian: it is for whoever is handed the archive, with no
// program that could translate it.
type page struct {
	Title, Made, Kind string
	About             string // heads each printed sheet
	Parts             []part
}

// part is one section of the page: a table, or one after the other.
type part struct {
	Title   string
	Columns []string
	Rows    [][]cell
	Lists   []list
}

// list is one record of many fields.
type list struct {
	Title string
	Facts [][2]string
}

type cell struct{ Text, Href string }

var pageHTML = template.Must(template.New("archive").Parse(`<!doctype html>
<html lang="id">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta name="robots" content="noindex">
<title>{{.Title}}</title>
<style>
body{font:1rem/1.5 system-ui,sans-serif;max-width:60rem;margin:1rem auto;padding:0 1rem;color:#111;background:#fff}
table{border-collapse:collapse;width:100%}caption{text-align:left;font-weight:bold}
th,td{border:1px solid #767676;padding:.3rem .5rem;text-align:left;vertical-align:top;white-space:pre-wrap;overflow-wrap:anywhere}
dt{font-weight:bold}dd{margin:0 0 .5rem 1rem;white-space:pre-wrap;overflow-wrap:anywhere}
@media print{body{display:table;table-layout:fixed;width:100%;box-sizing:border-box}
body::before{content:attr(data-about);display:table-header-group;break-inside:avoid;font-size:8pt;font-weight:bold}}
</style>
</head>
<body data-about="{{.About}}">
<h1>{{.Title}}</h1>
<p>{{.Kind}} Dibuat {{.Made}}. Daftar berkas dan sidik SHA-256 ada di manifest.json.</p>
{{range .Parts}}<section>
<h2>{{.Title}}</h2>
{{if .Rows}}<table>
<thead><tr>{{range .Columns}}<th scope="col">{{.}}</th>{{end}}</tr></thead>
<tbody>
{{range .Rows}}<tr>{{range .}}<td>{{if .Href}}<a href="{{.Href}}">{{.Text}}</a>{{else}}{{.Text}}{{end}}</td>{{end}}</tr>
{{end}}</tbody>
</table>
{{end}}{{range .Lists}}{{if .Title}}<h3>{{.Title}}</h3>
{{end}}<dl>
{{range .Facts}}<dt>{{index . 0}}</dt><dd>{{index . 1}}</dd>
{{end}}</dl>
{{end}}</section>
{{end}}</body>
</html>
`))

func (svc *Service) writePage(w io.Writer, b caseload.Bundle, kind string, at time.Time, names []string) error {
	p := page{Title: "Kasus " + b.Case.Number, Made: moment(at, at), Kind: "Salinan lengkap satu kasus."}
	p.About = printedAbout(b)
	if kind == SubjectCopy {
		p.Kind = "Salinan data untuk penerima manfaat (UU 27/2022). Catatan rahasia tentang orang lain tidak ikut."
	}
	p.Parts = append(p.Parts, svc.caseParts(b, at)...)
	p.Parts = append(p.Parts, svc.paperParts(b, at, names)...)
	p.Parts = append(p.Parts, svc.formParts(b, at)...)
	care, err := svc.careParts(b.Care, at)
	if err != nil {
		return err
	}
	p.Parts = append(p.Parts, care...)
	p.Parts = slices.DeleteFunc(p.Parts, func(x part) bool { return len(x.Rows)+len(x.Lists) == 0 })
	return pageHTML.Execute(w, p)
}

// printedAbout names the person, with the allergies if the archive lists medicines.
func printedAbout(b caseload.Bundle) string {
	about := []string{b.Person.Name(), b.Case.Number}
	hasMedicines, allergies := false, ""
	for _, rows := range b.Care.All() {
		for _, r := range rows {
			switch data := r.Data.(type) {
			case care.Medicine:
				hasMedicines = true
			case care.Allergies:
				allergies = care.MergeAllergies(allergies, data.To)
			}
		}
	}
	if hasMedicines && allergies != "" { // like its medicines, those that were replaced later are in the archive too
		about = append(about, "Alergi yang pernah dicatat: "+allergies)
	}
	return strings.Join(slices.DeleteFunc(about, func(s string) bool { return s == "" }), " · ")
}

func moment(t, zone time.Time) string {
	if t.IsZero() {
		return ""
	}
	return t.In(zone.Location()).Format("02-01-2006 15.04 MST")
}

// storedTimes are the ways in which a record of care writes an instant: as a field, and within its words.
var storedTimes = []struct {
	pattern *regexp.Regexp
	layout  string
}{
	{regexp.MustCompile(`^\d{4}-\d\d-\d\dT[\d:.]+(Z|[+-]\d\d:\d\d)$`), time.RFC3339},
	{regexp.MustCompile(`\d\d-\d\d-\d{4} \d\d\.\d\d UTC`), "02-01-2006 15.04 UTC"},
	{regexp.MustCompile(`\d{4}-\d\d-\d\d \d\d:\d\d UTC[+-]\d\d:\d\d`), "2006-01-02 15:04 UTC-07:00"},
}

// withLocalTimes rewrites each instant of a text as moment does.
func withLocalTimes(text string, zone time.Time) string {
	for _, stored := range storedTimes {
		text = stored.pattern.ReplaceAllStringFunc(text, func(written string) string {
			t, err := time.Parse(stored.layout, written)
			if err != nil {
				return written
			}
			return moment(t, zone)
		})
	}
	return text
}

// claimName returns the Indonesian name of a kind of claim.
func claimName(k domain.DetailKind) string {
	for _, c := range Columns(OfPeople) {
		if string(c.Target) == string(k) {
			return c.ID
		}
	}
	return string(k)
}

// spoken returns the Indonesian for a code of a list.
func spoken[T ~string](list string, code T) string {
	return codeName(list, string(code), domain.Indonesian)
}

func stageName(s domain.Stage) string { return spoken("stage", strconv.Itoa(int(s))) }

func (svc *Service) caseParts(b caseload.Bundle, at time.Time) []part {
	c := b.Case
	facts := [][2]string{
		{"Nomor kasus", c.Number}, {"Nomor register", c.Register}, {"Balai", svc.balaiName(b.Balai)}, {"Tahap", stageName(c.Stage)},
		{"Klaster", report.GroupName(domain.Indonesian, report.ByCluster, c.EffectiveCluster())},
		{"Ragam disabilitas", strings.Join(c.Ragam, ", ")}, {"Nomor lama", c.FormerNumber},
		{"Seberapa mendesak", spoken("urgency", c.Urgency)}, {"Cara masuk", c.Source}, {"Kebutuhan", c.Need}, {"Dibuka", moment(c.Opened, at)},
		{"Ditutup", moment(c.Ended, at)}, {"Alasan", c.Reason},
	}
	for _, code := range c.PPKS {
		facts = append(facts, [2]string{"Kategori PPKS", report.GroupName(domain.Indonesian, report.ByPPKS, code)})
	}
	facts = slices.DeleteFunc(facts, func(f [2]string) bool { return f[1] == "" })
	identity := part{Title: "Identitas", Columns: []string{"Jenis", "Isi", "Keyakinan", "Sumber", "Dicatat"}}
	for _, cl := range b.Person.Claims {
		identity.Rows = append(identity.Rows, texts(claimName(cl.Kind), spoken("value", cl.Value), spoken("standing", cl.Standing), cl.Source, moment(cl.At, at)))
	}
	steps := part{Title: "Perjalanan kasus", Columns: []string{"Waktu", "Balai", "Peristiwa", "Tahap", "Keterangan"}}
	for _, s := range slices.SortedFunc(slices.Values(b.Steps), func(a, b domain.HistoryEntry) int { return a.At.Compare(b.At) }) {
		steps.Rows = append(steps.Rows, texts(moment(s.At, at), svc.balaiName(s.Balai),
			domain.Indonesian.Words(s.What), stageName(s.Stage), domain.Indonesian.Words(s.Words)))
	}
	return []part{{Title: "Kasus", Lists: []list{{Facts: facts}}}, identity, steps}
}

func texts(list ...string) []cell {
	out := make([]cell, len(list))
	for i, s := range list {
		out[i] = cell{Text: s}
	}
	return out
}

func (svc *Service) paperParts(b caseload.Bundle, at time.Time, names []string) []part {
	notes := part{Title: "Catatan", Columns: []string{"Waktu", "Balai", "Jenis", "Isi"}}
	for _, n := range slices.SortedFunc(slices.Values(b.Notes), func(a, b domain.Note) int { return a.At.Compare(b.At) }) {
		notes.Rows = append(notes.Rows, texts(moment(n.At, at), svc.balaiName(n.Balai), spoken("noteKind", n.Kind), n.Text))
	}
	docs := part{Title: "Dokumen", Columns: []string{"Waktu", "Jenis", "Judul", "Berkas"}}
	for i, x := range b.Documents {
		docs.Rows = append(docs.Rows, append(texts(moment(x.At, at), spoken("documentKind", x.Kind), x.Title), cell{names[i], names[i]}))
	}
	consents := part{
		Title:   "Persetujuan",
		Columns: []string{"Waktu", "Lingkup", "Kepada", "Untuk", "Jawaban", "Cara", "Oleh", "Ditarik"},
	}
	for _, c := range b.Consents {
		answer, withdrawn := consentAnswer(c)
		consents.Rows = append(consents.Rows, texts(
			moment(c.At, at), spoken("scope", c.Scope), cmp.Or(svc.balaiName(c.Recipient), c.Partner), c.Purpose,
			answer, consentWay(c), spoken("giver", c.GivenBy), moment(withdrawn, at)))
	}
	return []part{notes, docs, consents}
}

// consentAnswer tells a consent from a refusal and from a mistake, which are both stored as withdrawn consents.
func consentAnswer(c domain.Consent) (answer string, withdrawn time.Time) {
	switch {
	case c.InError:
		return "salah input", time.Time{}
	case c.Refused:
		return "tidak setuju", time.Time{}
	}
	return "setuju", c.Withdrawn
}

func consentWay(c domain.Consent) string {
	if copyrules.ConsentWay(c) == copyrules.BySigns {
		return "isyarat atau gambar"
	}
	return spoken("how", c.How)
}

// formParts shows the newest answer of each section under the questions it was
// given to.
func (svc *Service) formParts(b caseload.Bundle, at time.Time) (out []part) {
	for _, sheet := range b.Filled.Sheets {
		form, ok := formOf(b, sheet.Form)
		if !ok {
			form.Title.ID = string(sheet.Form)
		}
		newest := map[string]forms.SavedSection{}
		for _, a := range b.Filled.Answers {
			if a.Sheet == sheet.ID && a.Version > newest[a.Section].Version {
				newest[a.Section] = a
			}
		}
		p := part{Title: form.Title.ID}
		for _, s := range form.Sections {
			a, ok := newest[s.Key]
			if !ok {
				continue
			}
			l := list{Title: s.Title.ID + ", " + moment(a.At, at)}
			for _, f := range s.Fields {
				if said := form.Read(f, a.Values, domain.Indonesian); said != "" {
					l.Facts = append(l.Facts, [2]string{f.Label.ID, said})
				}
			}
			p.Lists = append(p.Lists, l)
		}
		if len(sheet.Signatures) > 0 {
			p.Lists = append(p.Lists, svc.signatureList(sheet, at))
		}
		out = append(out, p)
	}
	return out
}

func formOf(b caseload.Bundle, ref forms.Ref) (forms.Form, bool) {
	for _, f := range b.Filled.Forms {
		if f.Ref() == ref {
			return f, true
		}
	}
	return forms.BuiltInByRef(ref)
}

// careParts shows each record in its own words, or else field by field as it is kept: new fields
// appear by themselves, under their own names.
func (svc *Service) careParts(records care.Care, at time.Time) (out []part, err error) {
	for kind, rows := range records.All() {
		p := part{Title: kind.Title}
		for _, r := range rows {
			l := list{Title: r.Written.In(at.Location()).Format("02-01-2006") + ", " + svc.balaiName(r.Balai)}
			if ending, isEnding := r.Data.(care.Discharge); isEnding {
				ending.Outcome = care.StatedOutcome(care.Record[care.Discharge]{Version: r.Version, Data: ending})
				r.Data = ending
			}
			var fields any
			if data, worded := r.Data.(care.Worded); worded {
				fields = map[string]any{"words": data.InWords()}
			} else if raw, err := json.Marshal(r.Data); err != nil || json.Unmarshal(raw, &fields) != nil {
				return nil, fmt.Errorf("a record of %s does not become JSON", kind.Table)
			}
			flatten(&l.Facts, "", fields)
			for i, fact := range l.Facts {
				l.Facts[i][1] = withLocalTimes(fact[1], at)
			}
			p.Lists = append(p.Lists, l)
		}
		out = append(out, p)
	}
	return out, nil
}

// flatten lists the values of v with the path to each; ids say nothing to a
// reader.
func flatten(out *[][2]string, at string, v any) {
	switch v := v.(type) {
	case map[string]any:
		for _, k := range slices.Sorted(maps.Keys(v)) {
			flatten(out, strings.TrimPrefix(at+" "+cmp.Or(fieldNames[k], k), " "), v[k])
		}
	case []any:
		for i, x := range v {
			flatten(out, fmt.Sprintf("%s %d", at, i+1), x)
		}
	case nil:
	case float64:
		*out = append(*out, [2]string{at, strconv.FormatFloat(v, 'f', -1, 64)})
	default:
		if s := fmt.Sprint(v); s != "" && !domain.IsID(s) {
			*out = append(*out, [2]string{at, spoken("value", spoken("component", s))})
		}
	}
}

var fieldNames = map[string]string{
	"day": "tanggal", "activity": "kegiatan", "component": "komponen", "base": "basis", "provider": "pelaksana", "partner": "mitra", "amount": "jumlah",
	"unit": "satuan", "remark": "keterangan", "goals": "tujuan", "problem": "masalah", "goal": "tujuan", "indicator": "indikator", "from": "mulai",
	"until": "sampai", "cost": "biaya", "outcome": "capaian", "result": "hasil", "approved": "disetujui", "number": "nomor", "place": "tempat",
	"topic": "pokok", "people": "peserta", "role": "peran", "name": "nama", "agency": "instansi", "decisions": "keputusan", "kind": "jenis", "item": "barang",
	"state": "keadaan", "since": "sejak", "asked": "diminta", "reason": "alasan", "destination": "tempat tujuan", "with": "penanggung jawab",
	"papers": "dokumen", "after": "rencana pascalayanan", "condition": "kondisi", "livesWith": "tinggal bersama", "work": "sekolah/kerja",
	"problems": "masalah", "next": "tindak lanjut", "way": "cara", "account": "uraian", "done": "tindakan", "told": "diberitahukan kepada", "what": "apa",
	"due": "tenggat", "code": "program", "seen": "dilihat", "source": "sumber", "functioning": "keberfungsian sosial", "left": "sebab keluar",
	"withPerson": "bersama PM", "withFamily": "bersama keluarga", "office": "kantor",
	"workshop": "bengkel", "measured": "diukur", "made": "dibuat", "fitted": "dicoba", "promised": "dijanjikan",
	"appointment": "janji temu", "hour": "pukul", "measures": "ukuran", "note": "catatan", "order": "pesanan",
	"aim": "sasaran", "at": "waktu", "bed": "tempat tidur", "house": "wisma", "room": "kamar", "site": "lokasi",
	"companion": "pendamping", "consent": "persetujuan", "decile": "desil", "funds": "sumber dana", "given": "diberikan",
	"noAfter": "tanpa pascalayanan", "results": "hasil", "step": "langkah", "where": "tempat", "words": "uraian",
	"month": "bulan", "for": "untuk", "by": "oleh", "sex": "jenis kelamin", "born": "lahir", "need": "kebutuhan", "persons": "jumlah jiwa",
	"value": "nilai (Rp)", "passed": "lulus",
}

// signatureList tells a name that somebody typed from a signature.
func (svc *Service) signatureList(sheet forms.FormInstance, at time.Time) list {
	l := list{Title: "Tanda tangan"}
	for _, g := range sheet.Signatures {
		said := cmp.Or(g.Signer, svc.balaiName(g.Balai))
		if g.Signer == "" && g.Name != "" {
			said = g.Name + " (tidak menandatangani sendiri: nama diketik oleh " + cmp.Or(g.TypedBy, "petugas "+svc.balaiName(g.Balai)) + ")"
		}
		l.Facts = append(l.Facts, [2]string{cmp.Or(string(g.Role), g.Profession), said + ", " + moment(g.At, at)})
	}
	return l
}

func (svc *Service) balaiName(code domain.BalaiCode) string {
	if svc.cfg.BalaiName == nil {
		return string(code)
	}
	return svc.cfg.BalaiName(code)
}
