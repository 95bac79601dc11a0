package registers

import (
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/referrals/partner"
)

// The short lists of the two registers a balai keeps about itself. They are
// stored: add, never rename.
var (
	// Professions are what somebody who works at a balai is.
	Professions = []string{
		"pekerja sosial", "penyuluh sosial", "pendamping rehabilitasi sosial", "psikolog", "perawat", "terapis", "konselor adiksi",
		"instruktur", "pengasuh", "tks", "relawan", "tata usaha", "lainnya",
	}
	// CertificateKinds are what a certificate is of. Only the first two say that
	// somebody is certified; a course stands in until then and is not counted.
	CertificateKinds = []string{"kompetensi", "profesi", "bimtek", "diklat"}
	// ComplaintWays are how a complaint came.
	ComplaintWays = []string{"langsung", "telepon", "surat", "media sosial", "SP4N-LAPOR!", "kementerian", "lainnya"}
	// ComplaintTopics are what a complaint is about.
	ComplaintTopics = []string{"layanan", "petugas", "fasilitas", "bantuan", "data pribadi", "lainnya"}
)

// A Certificate is what somebody who works at a balai has learnt, on paper.
type Certificate struct {
	Kind   string     `json:"kind" doc:"kompetensi, profesi, bimtek or diklat"`
	Name   string     `json:"name"`
	Number string     `json:"number,omitempty"`
	Issuer string     `json:"issuer,omitempty"`
	Until  domain.Day `json:"until,omitempty" doc:"Last day it is valid; left out: for good"`
}

// holds reports whether c says on a day that somebody is certified.
func (c Certificate) holds(day domain.Day) bool {
	return (c.Kind == "kompetensi" || c.Kind == "profesi") && (c.Until == "" || c.Until >= day)
}

// NewStaff is what is known of somebody who works at the balai.
type NewStaff struct {
	Name         string        `json:"name"`
	Profession   string        `json:"profession"`
	Post         string        `json:"post,omitempty" doc:"Jabatan"`
	Account      domain.UserID `json:"account,omitempty" doc:"The account of this person here, if there is one"`
	From         domain.Day    `json:"from,omitempty" doc:"First day at the balai"`
	Until        domain.Day    `json:"until,omitempty" doc:"Last day; left out: still here"`
	Certificates []Certificate `json:"certificates,omitempty"`
}

// Check returns what is wrong with s.
func (s NewStaff) Check() []domain.FieldError {
	var f domain.Checker
	f.Need("name", s.Name, domain.MaxValue)
	f.OneOf("profession", s.Profession, Professions...)
	f.Text("post", s.Post, domain.MaxValue)
	f.ID("account", string(s.Account))
	f.Day("from", s.From)
	f.Day("until", s.Until)
	f.InOrder("until", s.From, s.Until)
	if len(s.Certificates) > domain.MaxCodes {
		f.Addf("certificates", "has %d entries; at most %d are possible", len(s.Certificates), domain.MaxCodes)
		return f
	}
	for i, c := range s.Certificates {
		at := domain.IndexedFieldName("certificates", i)
		f.OneOf(at+".kind", c.Kind, CertificateKinds...)
		f.Need(at+".name", c.Name, domain.MaxValue)
		f.Text(at+".number", c.Number, domain.MaxValue)
		f.Text(at+".issuer", c.Issuer, domain.MaxValue)
		f.Day(at+".until", c.Until)
	}
	return f
}

// Staff is one row of the register of staff (figure 26).
type Staff struct {
	ID string `json:"id"`
	NewStaff
	Version uint64    `json:"version"`
	Changed time.Time `json:"changed"`
}

var StaffTable = stored.Table[Staff]{Name: table.Staff}

// Here reports whether s works at the balai on a day.
func (s Staff) Here(day domain.Day) bool {
	return (s.From == "" || s.From <= day) && (s.Until == "" || s.Until >= day)
}

// Valid returns the certificates of s that hold on a day.
func (s Staff) Valid(day domain.Day) []Certificate {
	return slices.DeleteFunc(slices.Clone(s.Certificates), func(c Certificate) bool { return !c.holds(day) })
}

// Certified reports whether s has a certificate that is valid on a day.
func (s Staff) Certified(day domain.Day) bool { return len(s.Valid(day)) > 0 }

// Expiring returns the certificates that end soon after a day, or have ended.
func (s Staff) Expiring(day domain.Day) (out []Certificate) {
	for _, c := range s.Certificates {
		if c.Until != "" && day.Until(c.Until) <= partner.WarningDays {
			out = append(out, c)
		}
	}
	return out
}

// NewComplaint is what somebody says against the balai. It belongs to no case: whoever complains
// need not be known here, and need not say who they are.
type NewComplaint struct {
	At    time.Time `json:"at" doc:"When it came"`
	Way   string    `json:"way" doc:"langsung, telepon, surat, media sosial, SP4N-LAPOR!, kementerian or lainnya"`
	Topic string    `json:"topic" doc:"layanan, petugas, fasilitas, bantuan, data pribadi or lainnya"`
	Words string    `json:"words"`
	From  string    `json:"from,omitempty" doc:"Who complains; nobody has to say"`
	Reach string    `json:"reach,omitempty" doc:"Where the answer goes"`
}

// Check returns what is wrong with c at that time.
func (c NewComplaint) Check(now time.Time) []domain.FieldError {
	var f domain.Checker
	switch {
	case c.At.IsZero():
		f.Addf("at", "is missing")
	case c.At.After(now.Add(time.Minute)):
		f.Addf("at", "lies in the future")
	}
	f.OneOf("way", c.Way, ComplaintWays...)
	f.OneOf("topic", c.Topic, ComplaintTopics...)
	f.Need("words", c.Words, domain.MaxText)
	f.Text("from", c.From, domain.MaxValue)
	f.Text("reach", c.Reach, domain.MaxValue)
	return f
}

// A Complaint is one row of the register of complaints (figure 27).
type Complaint struct {
	ID string `json:"id"` // 2026-00001: counted by year
	NewComplaint
	By         domain.UserID `json:"by"`
	Answer     string        `json:"answer,omitempty"`
	Answered   time.Time     `json:"answered,omitzero"`
	AnsweredBy domain.UserID `json:"answeredBy,omitempty"`
	Version    uint64        `json:"version"`
}

var ComplaintsTable = stored.Table[Complaint]{Name: table.Complaints}

// Hours is how long the answer to c took.
func (c Complaint) Hours() float64 { return domain.Since(c.Answered, c.At).Hours() }

// checkAnswer returns what is wrong with the answer to a complaint.
func checkAnswer(words string) []domain.FieldError {
	var f domain.Checker
	f.Need("answer", words, domain.MaxText)
	return f
}
