package letter

import (
	"cmp"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"
)

// IsDay reports whether s is a day of the calendar, written 2006-01-02.
func IsDay(s string) bool {
	_, err := time.Parse(time.DateOnly, s)
	return err == nil
}

var months = [...]string{"", "Januari", "Februari", "Maret", "April", "Mei", "Juni", "Juli", "Agustus", "September", "Oktober", "November", "Desember"}

// indonesianDay writes a stored day as letters do: 22 November 2026.
func indonesianDay(day string) string {
	t, err := time.Parse(time.DateOnly, day)
	if err != nil {
		return day
	}
	return strconv.Itoa(t.Day()) + " " + months[t.Month()] + " " + strconv.Itoa(t.Year())
}

// letterFormat heads the canonical text. A change of the text is a new format:
// letters that were signed under an old one must still be found genuine.
const letterFormat = "SURAT SERASI 1"

// Canonical returns the bytes of a letter that are hashed and signed: all that its reader
// sees, and the salt. They are text, so that the file somebody keeps can be read without a
// program. Each field stands on its own line and the lines of a longer text are indented, so
// that no text can pose as a field.
func (l Letter) Canonical() []byte {
	var b strings.Builder
	line := func(name, value string) {
		b.WriteString(name + ":")
		lines := strings.Split(plainLines(value), "\n")
		if len(lines) == 1 {
			if value != "" {
				b.WriteString(" " + lines[0])
			}
			b.WriteByte('\n')
			return
		}
		b.WriteByte('\n')
		for _, s := range lines {
			b.WriteString("  " + s + "\n")
		}
	}
	b.WriteString(letterFormat + "\n")
	if h := l.Head; h != nil {
		for _, s := range h.Lines {
			line("Kop", s)
		}
		line("Alamat", h.Address)
		line("Kontak", h.Contact)
		line("Tempat", h.Place)
	}
	line("Nomor", l.Number)
	line("Tanggal", l.Date)
	line("Sifat", string(l.Nature))
	line("Lampiran", l.Enclosures)
	line("Hal", l.Subject)
	line("Jenis", string(l.Kind))
	line("Kepada", l.To.Name)
	line("Di", l.To.Place)
	line("Kasus", l.CaseNumber)
	line("Menggantikan", l.ReplacesNumber)
	for _, p := range l.Parts {
		b.WriteByte('\n')
		if p.Annex {
			line("Bagian lampiran tertutup", p.Title)
		} else {
			line("Bagian", p.Title)
		}
		for _, r := range p.Rows {
			line("- "+oneLine(r.Name), r.Value)
		}
		if p.Text != "" {
			line("Isi", p.Text)
		}
	}
	b.WriteByte('\n')
	if s := l.Signer; s != nil {
		line("Penanda tangan", strings.TrimSpace(s.Form+" "+s.Office))
		line("Jabatan", s.Under)
		line("Nama", s.Name)
		line("NIP", s.NIP)
	}
	for _, c := range l.Copies {
		line("Tembusan", c)
	}
	line("Balai", string(l.Balai))
	line("Kode", l.Code)
	line("Garam", l.Salt)
	return []byte(b.String())
}

// plainLines ends lines alike, whatever system they were typed on.
func plainLines(s string) string {
	return strings.ReplaceAll(strings.ReplaceAll(s, "\r\n", "\n"), "\r", "\n")
}

func oneLine(s string) string { return strings.Join(strings.Fields(s), " ") }

// Plain writes the letter as plain text of at most so many columns, for a
// Braille display, a terminal or a reader that speaks. It has everything the
// page shows; words are cut only where they are longer than a line.
func (l Letter) Plain(columns int) string {
	w := &lineWrapper{width: max(columns, 20)}
	if h := l.Head; h != nil {
		for _, s := range h.Lines {
			w.para(s)
		}
		w.para(h.Address)
		w.para(h.Contact)
		w.gap()
	}
	for _, r := range l.HeadRows() {
		w.para(r.Name + ": " + r.Value)
	}
	w.gap()
	for _, line := range l.To.Lines() {
		w.para(line)
	}
	w.parts(l.Cover())
	w.gap()
	if s := l.Signer; s != nil {
		w.para(s.Title())
		w.para(s.Name)
		if s.NIP != "" {
			w.para(s.StaffNumber())
		}
	}
	if len(l.Copies) > 0 {
		w.gap()
		w.para("Tembusan:")
		for i, c := range l.Copies {
			w.para(strconv.Itoa(i+1) + ". " + c)
		}
	}
	if l.Code != "" {
		w.gap()
		w.para("Kode verifikasi: " + l.Code)
	}
	if annex := l.Annex(); len(annex) > 0 {
		w.gap()
		w.para("LAMPIRAN TERTUTUP")
		w.parts(annex)
	}
	return w.b.String()
}

// Title is the office line of a signature block.
func (s Signer) Title() string {
	title := strings.TrimSpace(s.Form + " " + s.Office)
	if s.Under != "" {
		title += ", " + s.Under
	}
	return title
}

// HeadRows are the lines between the letterhead and the addressee, as the
// office writes them.
func (l Letter) HeadRows() []Row {
	const blank = "........"
	rows := []Row{{"Nomor", cmp.Or(l.Number, blank)}, {"Sifat", natureWords[l.Nature]}}
	if l.Enclosures != "" {
		rows = append(rows, Row{"Lampiran", l.Enclosures})
	}
	rows = append(rows, Row{"Hal", l.Subject})
	if l.ReplacesNumber != "" {
		rows = append(rows, Row{"Menggantikan surat", l.ReplacesNumber})
	}
	date := cmp.Or(indonesianDay(l.Date), blank)
	if l.Head != nil && l.Head.Place != "" {
		date = l.Head.Place + ", " + date
	}
	return append(rows, Row{"Tanggal", date})
}

// Lines are the address as it stands on the paper.
func (a Addressee) Lines() []string {
	if a.Place == "" {
		return []string{introduced("Yth.", a.Name)}
	}
	return []string{introduced("Yth.", a.Name), introduced("di", a.Place)}
}

// StaffNumber is the line below the name of who signs, or "".
func (s Signer) StaffNumber() string {
	if s.NIP == "" {
		return ""
	}
	return introduced("NIP", s.NIP)
}

// introduced puts a word before a text, unless its writer did: people type "di tempat" as they would on paper.
// "DI Yogyakarta" is the name of a province.
func introduced(word, text string) string {
	first, _, _ := strings.Cut(strings.TrimPrefix(text, "Kepada "), " ")
	if first != "DI" && strings.EqualFold(strings.TrimRight(first, ".:-"), strings.TrimRight(word, ".")) {
		return text
	}
	return word + " " + text
}

var natureWords = map[Nature]string{OrdinaryLetter: "Biasa", UrgentLetter: "Segera", SecretLetter: "Rahasia"}

// lineWrapper writes paragraphs of a width.
type lineWrapper struct {
	b     strings.Builder
	width int
}

func (w *lineWrapper) gap() { w.b.WriteByte('\n') }

func (w *lineWrapper) parts(parts []Part) {
	for _, p := range parts {
		w.gap()
		w.para(strings.ToUpper(p.Title))
		for _, r := range p.Rows {
			w.para(r.Name + ": " + r.Value)
		}
		w.para(p.Text)
	}
}

func (w *lineWrapper) para(s string) {
	for part := range strings.SplitSeq(plainLines(s), "\n") {
		w.fill(part)
	}
}

func (w *lineWrapper) fill(s string) {
	at := 0
	for _, word := range strings.Fields(s) {
		if n := utf8.RuneCountInString(word); at > 0 && at+1+n <= w.width {
			w.b.WriteString(" " + word)
			at += 1 + n
			continue
		}
		if at > 0 {
			w.b.WriteByte('\n')
		}
		at = w.long(word)
	}
	if at > 0 {
		w.b.WriteByte('\n')
	}
}

// long writes a word at the start of a line and returns how far it reaches.
func (w *lineWrapper) long(word string) int {
	runes := []rune(word)
	for len(runes) > w.width {
		w.b.WriteString(string(runes[:w.width]) + "\n")
		runes = runes[w.width:]
	}
	w.b.WriteString(string(runes))
	return len(runes)
}
