package officer

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/csv"
	"encoding/hex"
	"regexp"
	"strings"

	"serasi/node/cluster/multisig"
	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/domain/question"
)

// These pick out what the first sentence needs. The officer is shown every line, and the node checks the exact form.
var (
	releaseText  = regexp.MustCompile(`^SERASI release 1\nversion (\S+)\n`)
	circularText = regexp.MustCompile(
		`^SERASI circular 1\nkind (\S+)\nname (\S+)\nversion \d+\nmade \S+\ntitle (.+)\nsha256 (\S+)\n$`)
)

func (d *describer) text(t multisig.Text) error {
	if len(d.request.Texts) > 1 && t.Purpose != multisig.ForWithdrawal {
		return errUnknown
	}
	if t.Purpose == multisig.ForCircular {
		return d.circular(t.Body)
	}
	match := releaseText.FindStringSubmatch(t.Body)
	if match == nil {
		return errUnknown
	}
	d.Word = match[1]
	switch {
	case t.Purpose == multisig.ForWithdrawal:
		d.say("Tarik rilis %s. Tidak ada balai yang memasangnya lagi; yang sudah menjalankannya tetap menjalankannya.",
			"Withdraw the release %s. No balai installs it any more; those that run it go on running it.", d.Word)
	case strings.HasPrefix(t.Purpose, multisig.ForReleaseIn):
		d.say("Rilis versi %s. Semua balai akan ditawari program ini.",
			"Release version %s. Every balai will be offered this program.", d.Word)
		d.Check = d.pick("Bila tidak membangunnya sendiri, bandingkan checksum lewat telepon dengan yang membangunnya.",
			"Unless you have built it yourself, compare the checksums by phone with whoever did.")
	default:
		return errUnknown
	}
	d.quote(t.Body)
	return nil
}

func (d *describer) quote(text string) {
	for line := range strings.SplitSeq(strings.TrimSpace(text), "\n") {
		d.add("  " + line)
	}
}

func (d *describer) circular(text string) error {
	match := circularText.FindStringSubmatch(text)
	if match == nil {
		return errUnknown
	}
	kind, name, title, checksum := match[1], match[2], match[3], match[4]
	sum := sha256.Sum256(d.request.File)
	if hex.EncodeToString(sum[:]) != checksum {
		return domain.JoinFieldErrors(domain.FieldError{Field: "file", Words: "is missing, or is not the one that the text names"})
	}
	if kind == "withdrawal" {
		return d.withdrawal(text, name, checksum)
	}
	d.Word = name
	if kind == "question" {
		return d.question(text, title)
	}
	d.say("Terbitkan edaran “%s”. Setiap balai akan memakainya.", "Publish the circular “%s”. Every balai puts it into use.", title)
	d.quote(text)
	d.say("Isinya:", "Its content:")
	file := bytes.TrimPrefix(d.request.File, []byte("\ufeff"))
	if kind == "form" {
		return d.form(file)
	}
	return d.table(file)
}

// withdrawal describes the circular that is taken back. The file is its text, and the signed name is its id.
func (d *describer) withdrawal(text, id, checksum string) error {
	const idDigits = 32
	target := circularText.FindStringSubmatch(string(d.request.File))
	if target == nil || id != checksum[:idDigits] {
		return errUnknown
	}
	d.Word = target[2]
	d.say("Tarik edaran “%s”. Setiap balai kembali ke versi sebelumnya, atau ke bawaan program.",
		"Withdraw the circular “%s”. Every balai returns to the version before, or to the program's own.", target[3])
	d.say("Kasus tetap memakai formulir yang sudah diisi.", "Cases keep the form that they were filled in with.")
	d.quote(text)
	d.say("Yang ditarik:", "What is withdrawn:")
	d.quote(target[0])
	return nil
}

func (d *describer) question(text, title string) error {
	q, err := question.Read(d.request.File)
	if err != nil {
		return err
	}
	d.say("Tanyakan kepada semua balai: “%s”. Tiap kepala balai memutuskan apakah balainya menjawab.",
		"Ask all balai: “%s”. Each head decides whether their balai answers.", title)
	d.quote(text)
	d.say("Yang dihitung, dalam rentang lima orang:", "What is counted, in bands of five people:")
	d.add("  " + cmp.Or(q.Filter, d.pick("semua PM", "everybody in care")))
	repeats := map[question.Repeat]string{
		question.Once:    d.pick("Ditanyakan satu kali.", "It is asked once."),
		question.Weekly:  d.pick("Ditanyakan lagi setiap minggu.", "It is asked again each week."),
		question.Monthly: d.pick("Ditanyakan lagi setiap bulan.", "It is asked again each month."),
	}
	d.add(repeats[q.Repeat])
	return nil
}

func (d *describer) form(file []byte) error {
	form, err := forms.Read(file)
	if err != nil {
		return err
	}
	d.say("  %s, mulai %s", "  %s, from %s", d.pick(form.Title.ID, form.Title.EN), form.From)
	for _, section := range form.Sections {
		d.say("  %s: %d pertanyaan", "  %s: %d questions", d.pick(section.Title.ID, section.Title.EN), len(section.Fields))
	}
	return nil
}

func (d *describer) table(file []byte) error {
	reader := csv.NewReader(bytes.NewReader(file))
	heading, _, _ := bytes.Cut(file, []byte("\n"))
	if bytes.ContainsRune(heading, ';') {
		reader.Comma = ';'
	}
	rows, err := reader.ReadAll()
	if err != nil {
		return errUnknown
	}
	for _, row := range rows {
		d.add("  " + strings.Join(row, "  "))
	}
	return nil
}
