package letter

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/copyrules"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/forms"
	"serasi/node/domain/referral"
)

// gatherFacts collects what is known and may be said in a letter, so that nobody
// types again what the case already holds.
func (svc *Service) gatherFacts(tx domain.Tx, by domain.Actor, c *domain.Case, b draftRequest) (facts, error) {
	f := facts{one: map[string]string{}, list: map[string][]Row{}}
	laws, err := svc.citedLaws(tx)
	if err != nil {
		return f, err
	}
	f.set("laws", laws)
	if b.reply != "" {
		s, err := svc.settings(tx)
		if err != nil {
			return f, err
		}
		if s.Site != "" {
			f.set("site", strings.TrimRight(s.Site, "/")+"/balas")
		}
	}
	if b.h != nil {
		svc.ofSaid(f, b.answer(), b.saidWith(svc.cfg.Balai))
		svc.setHandoffFacts(f, *b.h)
	}
	if c == nil {
		return f, nil
	}
	p, err := domain.PersonFor(tx, svc.cfg.Authorizer, by, *c)
	if err != nil {
		return f, err
	}
	svc.ofCase(f, *c, p)
	f.set("request", requestText(*c, b.h))
	to := svc.recipient(b.addressee(), b.partner())
	if err := svc.ofConsents(tx, c, to, f); err != nil {
		return f, err
	}
	if err := svc.ofPapers(tx, c, f); err != nil {
		return f, err
	}
	if err := svc.ofCare(tx, c, f); err != nil {
		return f, err
	}
	if err := svc.ofReport(tx, c, f); err != nil {
		return f, err
	}
	if b.h != nil && b.h.Summary != nil { // the case does not fill in what the writer of the offer left out
		f.one["given"] = b.h.Summary.Given
	}
	return f, nil
}

var sexWords = map[string]string{"L": "Laki-laki", "P": "Perempuan"}

var basisWords = map[domain.Basis]string{
	domain.ByConsent:       "Persetujuan",
	domain.ByContract:      "Perjanjian",
	domain.ByLegalDuty:     "Kewajiban hukum",
	domain.ByVitalInterest: "Kepentingan vital",
	domain.ByPublicTask:    "Tugas pelayanan publik",
	domain.ByLegitimate:    "Kepentingan yang sah",
}

func (svc *Service) ofCase(f facts, c domain.Case, p domain.Person) {
	now := svc.cfg.Now() // people grow older at midnight here
	for name, v := range map[string]string{
		"name":        p.Name(),
		"initials":    p.Initials(),
		"number":      c.Number,
		"numberThere": c.NumberThere,
		"alias":       p.Value(domain.DetailAlias),
		"nik":         p.Value(domain.DetailNIK),
		"sex":         sexWords[p.Value(domain.DetailSex)],
		"age":         ageText(p, now),
		"birthplace":  p.Value(domain.DetailBirthplace),
		"born":        SpellBirth(p.Value(domain.DetailBorn)),
		"mother":      p.Value(domain.DetailMother),
		"address":     p.Value(domain.DetailAddress),
		"domicile":    p.Value(domain.DetailDomicile),
		"region":      domain.Place(p.Value(domain.DetailRegion)),
		"found":       p.Value(domain.DetailFound),
		"marks":       p.Value(domain.DetailMarks),
		"source":      c.Source,
		"opened":      svc.day(c.Opened),
	} {
		f.set(name, v)
	}
	f.set("wanted", c.Need)
	f.set("to", svc.cfg.Name(svc.cfg.Balai, svc.today()))
	for _, cl := range p.Claims {
		if name := claimWords[cl.Kind]; name != "" && cl.Value != domain.NotYet {
			f.list["claims"] = append(f.list["claims"], Row{Name: name, Value: svc.claim(cl)})
		}
	}
}

// set keeps the first value of a fact: what came with a handoff takes precedence over what the
// case holds.
func (f facts) set(name, v string) {
	if f.one[name] == "" && strings.TrimSpace(v) != "" {
		f.one[name] = v
	}
}

var claimWords = map[domain.DetailKind]string{
	domain.DetailName:       "Nama",
	domain.DetailAlias:      "Nama panggilan",
	domain.DetailNIK:        "NIK",
	domain.DetailKK:         "No. KK",
	domain.DetailBorn:       "Lahir",
	domain.DetailBirthplace: "Tempat lahir",
	domain.DetailMother:     "Nama ibu kandung",
	domain.DetailAddress:    "Alamat",
	domain.DetailFound:      "Ditemukan",
}

var standingWords = map[domain.Standing]string{
	domain.Verified:   "terverifikasi Dukcapil",
	domain.Documented: "sesuai dokumen",
	domain.Stated:     "pengakuan",
	domain.Estimated:  "perkiraan",
	domain.Recording:  "dalam proses rekam",
	domain.NotKnown:   "tidak dikenal",
}

func (svc *Service) claim(cl domain.IdentityDetail) string {
	value := cl.Value
	if cl.Kind == domain.DetailBorn {
		value = SpellBirth(value)
	}
	from := standingWords[cl.Standing]
	if cl.Source != "" {
		from += ", " + cl.Source
	}
	return fmt.Sprintf("%s (%s; %s)", value, from, svc.day(cl.At))
}

// SpellBirth writes a birth date with its precision.
func SpellBirth(v string) string {
	switch from, to, spans := strings.Cut(v, ".."); {
	case spans:
		return "antara tahun " + from + " dan " + to
	case IsDay(v):
		return indonesianDay(v)
	}
	return v
}

func (svc *Service) day(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return indonesianDay(t.In(svc.cfg.Zone).Format(time.DateOnly))
}

// answerWords say what was decided, by the stage of a handoff or the act that
// still waits for the ledger.
var answerWords = map[string]string{
	"accepted":   "Diterima",
	"accept":     "Diterima",
	"waitlisted": "Masuk daftar tunggu",
	"wait":       "Masuk daftar tunggu",
	"declined":   "Ditolak",
	"decline":    "Ditolak",
	"redirected": "Dialihkan",
	"redirect":   "Dialihkan",
	"asked":      "Diminta keterangan",
	"ask":        "Diminta keterangan",
	"departed":   "Diterima",
	"received":   "Diterima",
	"in-service": "Diterima",
	"on-hold":    "Diterima",
	"reported":   "Diterima",
}

func (svc *Service) setHandoffFacts(f facts, h referral.Handoff) {
	on := svc.today()
	f.set("from", svc.cfg.Name(h.From, on))
	f.set("to", svc.cfg.Name(h.To, on))
	f.set("deadline", svc.day(h.Deadline))
	if s := h.Summary; s != nil {
		for name, v := range map[string]string{
			"initials": s.Initials,
			"reason":   s.Reason,
			"wanted":   s.Wanted,
			"given":    s.Given,
			"health":   s.Health,
			"journey":  s.Journey,
			"contact":  s.Contact,
			"basis":    basisWords[s.Basis],
		} {
			f.set(name, v)
		}
		if h.Box == referral.In {
			f.set("numberThere", s.Number)
		}
		f.set("dataKind", "Berkas kasus digital terenkripsi untuk penerima rujukan, beserta lampirannya")
		f.set("dataVolume", strconv.Itoa(s.Pages)+" dokumen, "+strconv.FormatInt(s.Bytes/1024, 10)+" KiB")
		f.set("dataWay", "Dikirim langsung antarserver, dan diperiksa dengan kode verifikasi")
	}
	for _, r := range h.Talk {
		if r.Act != "receive" { // what was said to go along may not have arrived
			continue
		}
		for key, v := range r.Form {
			f.set("form."+key, v)
		}
	}
	f.set("form.medicines", "Lihat lembar jalan") // unless a program or an earlier release has listed them
}

// ofSaid takes what was said with the answer or the handover that a letter is about.
func (svc *Service) ofSaid(f facts, answer string, said referral.StepInput) {
	f.set("answer", answerWords[answer])
	if said.Conditional {
		f.one["answer"] = "Diterima bersyarat"
	}
	f.set("said", said.Text)
	f.set("answerReason", said.Reason)
	f.set("expected", svc.day(said.Expected))
	if said.Redirect != "" {
		f.set("redirect", svc.cfg.Name(said.Redirect, svc.today()))
	}
	for key, v := range said.Form {
		f.set("form."+key, v)
	}
}

// answering keeps only acts that are answers.
func answering(act string) string {
	if answerWords[act] == "" {
		return ""
	}
	return act
}

// ofConsents takes the legal basis of the case, and the newest consent to share it with the letter's recipient.
func (svc *Service) ofConsents(tx domain.Tx, c *domain.Case, to disclosure.Recipient, f facts) error {
	list, err := disclosure.Consents(tx, *c)
	if err != nil {
		return err
	}
	f.set("basis", caseBasisText(*c, list, svc.cfg.Clock()))
	slices.SortFunc(list, func(a, b domain.Consent) int { return b.At.Compare(a.At) })
	for _, v := range list {
		if v.Valid(svc.cfg.Clock()) && v.Scope == domain.ForSharing && to.IsNamedIn(v) {
			f.set("consent", giverWords[v.GivenBy]+", "+wayWords[copyrules.ConsentWay(v)]+", "+svc.day(v.At))
			break
		}
	}
	return nil
}

// caseBasisText names consent only while one holds. It is "" for a consent that was refused or has ended.
func caseBasisText(c domain.Case, consents []domain.Consent, now time.Time) string {
	answers := slices.DeleteFunc(slices.Clone(consents), func(v domain.Consent) bool {
		return v.Scope != domain.ForProcessing || v.IsVoid()
	})
	switch {
	case c.Basis != domain.ByConsent, slices.ContainsFunc(answers, func(v domain.Consent) bool { return v.Valid(now) }):
		return basisWords[c.Basis]
	case len(answers) == 0:
		return "Persetujuan: belum ditanyakan"
	}
	return ""
}

var giverWords = map[string]string{
	"person":   "Penerima manfaat",
	"guardian": "Wali",
	"family":   "Keluarga",
	"officer":  "Petugas (keadaan darurat)",
}

var wayWords = map[string]string{
	"written":    "tertulis",
	"spoken":     "lisan",
	"thumbprint": "cap jempol",
	"guardian":   "lewat wali",
	"video":      "video",

	copyrules.BySigns: "isyarat atau gambar",
}

var paperWords = map[string]string{
	"ktp":     "KTP",
	"kk":      "KK",
	"akta":    "Akta kelahiran",
	"consent": "Persetujuan",
	"medical": "Hasil medis",
	"police":  "Surat kepolisian",
	"letter":  "Surat",
	"photo":   "Foto",
	"other":   "Lainnya",
}

// ofPapers lists the kinds of the documents, not their titles, which may say
// anything.
func (svc *Service) ofPapers(tx domain.Tx, c *domain.Case, f facts) error {
	list, err := domain.DocumentsTable.Rows(tx, c.ID)
	if err != nil {
		return err
	}
	count := map[string]int{}
	for _, v := range list {
		if v.Lost.IsZero() {
			count[v.Kind]++
		}
	}
	var out []string
	for _, kind := range domain.DocumentKinds {
		if n := count[kind]; n > 0 {
			out = append(out, fmt.Sprintf("%s (%d)", paperWords[kind], n))
		}
	}
	f.set("papers", strings.Join(out, ", "))
	return nil
}

// ofCare takes the conference, the services and the end of the case.
func (svc *Service) ofCare(tx domain.Tx, c *domain.Case, f facts) error {
	meetings, err := newest(tx, care.ConferencesTable, c.ID)
	if err != nil {
		return err
	}
	if len(meetings) > 0 {
		f.set("conference", indonesianDay(string(meetings[0].Data.Day)))
	}
	services, err := newest(tx, care.ServicesTable, c.ID)
	if err != nil {
		return err
	}
	var given []string
	for _, s := range services {
		if line := s.Data.Activity; !slices.Contains(given, line) && len(given) < 20 {
			given = append(given, line)
		}
	}
	f.set("given", strings.Join(given, "\n"))
	ends, err := newest(tx, care.DischargesTable, c.ID)
	if err != nil || len(ends) == 0 {
		return err
	}
	e := ends[0].Data
	for name, v := range map[string]string{
		"end.reason":      e.Reason,
		"end.outcome":     care.StatedOutcome(ends[0]),
		"end.results":     e.Results,
		"end.destination": e.Destination,
		"end.with":        e.With,
		"end.papers":      strings.Join(e.Papers, ", "),
		"end.after":       cmp.Or(e.After, e.NoAfter),
	} {
		f.set(name, v)
	}
	if e.Functioning > 0 {
		f.set("end.functioning", strconv.Itoa(e.Functioning))
	}
	return nil
}

// reportForm is the form a social report is written from.
const reportForm = "F9"

// ofReport takes the newest social report form, without the sections that are more confidential than the case.
func (svc *Service) ofReport(tx domain.Tx, c *domain.Case, f facts) error {
	sheets, err := forms.FormSheetsTable.Rows(tx, c.ID)
	if err != nil {
		return err
	}
	var last *forms.FormInstance
	for _, s := range sheets {
		if strings.HasPrefix(string(s.Form), reportForm) && (last == nil || s.At.After(last.At)) {
			last = &s
		}
	}
	if last == nil {
		return nil
	}
	answers, err := forms.FormAnswersTable.Rows(tx, c.ID)
	if err != nil {
		return err
	}
	form, err := forms.ClassifiedOfCase(tx, c.ID, last.Form)
	if err != nil {
		return err
	}
	for key, a := range forms.Latest(answers, last.ID) {
		section, _ := form.Section(key)
		section, a = form.Open(section, a, func(group domain.ConfidentialityGroup) bool { return copyrules.MayPrefill(*c, group) })
		for _, field := range section.Fields {
			f.set("f9."+field.Key, form.Read(field, a.Values, domain.Indonesian))
		}
	}
	return nil
}

// newest reads records of care, the newest first.
func newest[T any](tx domain.Tx, t stored.Table[care.Record[T]], owner domain.CaseID) ([]care.Record[T], error) {
	list, err := t.Rows(tx, owner)
	slices.SortStableFunc(list, func(a, b care.Record[T]) int { return b.Written.Compare(a.Written) })
	return list, err
}
