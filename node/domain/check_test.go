package domain_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/platform/access"
)

// names returns the fields that are at fault.
func names(faults []domain.FieldError) string {
	var out []string
	for _, f := range faults {
		out = append(out, f.Field)
	}
	return strings.Join(out, " ")
}

func TestClaimCheck(t *testing.T) {
	claim := func(kind domain.DetailKind, value string) domain.IdentityDetail {
		return domain.IdentityDetail{Kind: kind, Value: value, Standing: domain.Stated}
	}
	tests := map[string]struct {
		claim domain.IdentityDetail
		want  string // fields at fault
	}{
		"name of one word": {claim(domain.DetailName, "Paimin"), ""},
		"name not known":   {claim(domain.DetailName, domain.NotYet), ""},
		"nothing known":    {domain.IdentityDetail{Kind: domain.DetailName, Standing: domain.NotKnown}, ""},
		"empty":            {claim(domain.DetailName, " "), "value"},
		"500 runes":        {claim(domain.DetailMarks, strings.Repeat("é", domain.MaxValue)), ""},
		"501 runes":        {claim(domain.DetailMarks, strings.Repeat("é", domain.MaxValue+1)), "value"},
		"line break":       {claim(domain.DetailName, "Pai\nmin"), "value"},
		"turned direction": {claim(domain.DetailName, "nim\u202eiaP"), "value"},
		"not UTF-8":        {claim(domain.DetailName, "\xff"), "value"},
		"no such kind":     {claim("shoe size", "42"), "kind"},
		"no such standing": {domain.IdentityDetail{Kind: domain.DetailName, Value: "x", Standing: "sure"}, "standing"},
		"long source": {
			domain.IdentityDetail{Kind: domain.DetailName, Value: "x", Standing: domain.Stated, Source: strings.Repeat("a", 501)}, "source",
		},
		"NIK":                {claim(domain.DetailNIK, "3372041708500001"), ""},
		"NIK with spaces":    {claim(domain.DetailNIK, "337204 170850 0001"), ""},
		"NIK, incomplete":    {claim(domain.DetailNIK, "33720417"), ""},
		"NIK of 17 digits":   {claim(domain.DetailNIK, "33720417085000011"), "value"},
		"NIK with letters":   {claim(domain.DetailNIK, "33720417O8500001"), "value"},
		"NIK, other digits":  {claim(domain.DetailNIK, "٣٣٧٢"), "value"},
		"BPJS of 14 digits":  {claim(domain.DetailBPJS, "00012345678901"), "value"},
		"sex":                {claim(domain.DetailSex, "P"), ""},
		"sex not known":      {claim(domain.DetailSex, "unknown"), ""},
		"sex in English":     {claim(domain.DetailSex, "F"), "value"},
		"region":             {claim(domain.DetailRegion, "33.72"), ""},
		"region without dot": {claim(domain.DetailRegion, "3372"), "value"},
		"phone":              {claim(domain.DetailPhone, "+62 812-3456-7890"), ""},
		"phone in words":     {claim(domain.DetailPhone, "milik tetangga"), "value"},
		"born, day":          {claim(domain.DetailBorn, "2015-08-17"), ""},
		"born, words":        {claim(domain.DetailBorn, "sekitar 2015"), "value"},
		"written by who knows": {
			domain.IdentityDetail{Kind: domain.DetailName, Value: "x", Standing: domain.Stated, By: "me", Balai: "srk"}, "by balai",
		},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			if got := names(tt.claim.Check()); got != tt.want {
				t.Fatalf("at fault: %q, want %q", got, tt.want)
			}
		})
	}
	many := make([]domain.IdentityDetail, domain.MaxIdentityDetails+1)
	if got := names(domain.CheckIdentityDetails("claims", many)); got != "claims" {
		t.Errorf("too many claims: %q", got)
	}
	if got := names(
		domain.CheckIdentityDetails("claims", []domain.IdentityDetail{claim(domain.DetailName, "x"), claim(domain.DetailSex, "M")}),
	); got != "claims.1.value" {
		t.Errorf("the second claim: %q", got)
	}
}

func TestWordsOfAFaultRepeatNothing(t *testing.T) {
	secret := "3372041708500001X"
	for _, f := range (domain.IdentityDetail{Kind: domain.DetailNIK, Value: secret, Standing: domain.Stated}).Check() {
		if strings.Contains(f.Words, secret) {
			t.Fatalf("%q repeats what was typed", f.Words)
		}
	}
}

func TestCaseCheck(t *testing.T) {
	good := domain.Case{Urgency: domain.Within3d, Basis: domain.ByConsent, Mode: domain.SEP, Cluster: "anak", PPKS: []string{"02", "05"},
		Ragam: []string{"fisik"}, Confidentiality: []domain.ConfidentialityGroup{domain.SecretABH}, Need: "satu\n\tdua"}
	tests := map[string]struct {
		spoil func(*domain.Case)
		want  string
	}{
		"good":          {func(*domain.Case) {}, ""},
		"mode":          {func(c *domain.Case) { c.Mode = "ABC" }, "mode"},
		"cluster":       {func(c *domain.Case) { c.Cluster = "hewan" }, "cluster"},
		"category":      {func(c *domain.Case) { c.PPKS = []string{"27"} }, "ppks.0"},
		"twice":         {func(c *domain.Case) { c.PPKS = []string{"02", "02"} }, "ppks.1"},
		"too many":      {func(c *domain.Case) { c.PPKS = make([]string, domain.MaxCodes+1) }, "ppks"},
		"ganda derived": {func(c *domain.Case) { c.Ragam = []string{"ganda"} }, "ragam.0"},
		"secrecy":       {func(c *domain.Case) { c.Confidentiality = []domain.ConfidentialityGroup{"TOP"} }, "secrecy.0"},
		"urgency":       {func(c *domain.Case) { c.Urgency = "" }, "urgency"},
		"basis":         {func(c *domain.Case) { c.Basis = "because" }, "basis"},
		"need":          {func(c *domain.Case) { c.Need = "a\x00b" }, "need"},
		"lead":          {func(c *domain.Case) { c.Lead = "ani" }, "lead"},
		"source, lines": {func(c *domain.Case) { c.Source = "a\nb" }, "source"},
		"unit":          {func(c *domain.Case) { c.Unit = strings.Repeat("a", domain.MaxValue+1) }, "unit"},
	}
	known := domain.Listed(time.Date(2026, 3, 2, 0, 0, 0, 0, time.UTC))
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			c := good
			tt.spoil(&c)
			if got := names(c.Check(known)); got != tt.want {
				t.Fatalf("at fault: %q, want %q", got, tt.want)
			}
		})
	}
	newer := good
	newer.PPKS = []string{"27"}
	if got := names(newer.Check(nil)); got != "" {
		t.Errorf("without a list a code of the right shape is at fault: %q", got)
	}
	newer.PPKS = []string{"<b>"}
	if got := names(newer.Check(nil)); got != "ppks.0" {
		t.Errorf("without a list anything passes as a code: %q", got)
	}
}

func TestNoteDocumentConsentCheck(t *testing.T) {
	at := time.Date(2026, 3, 2, 9, 0, 0, 0, time.UTC)
	note := domain.Note{Kind: "visit", Text: "a", At: at}
	doc := domain.Document{Kind: "ktp", Title: "KTP", Media: "image/png"}
	consent := domain.Consent{Scope: domain.ForProcessing, Purpose: "layanan", How: "spoken", GivenBy: "person", At: at}
	sharing := consent
	sharing.Scope, sharing.Recipient = domain.ForSharing, "SRK"
	tests := map[string]struct {
		fieldErrors []domain.FieldError
		want        string
	}{
		"note":                       {note.Check(), ""},
		"note, 20,000":               {with(note, func(n *domain.Note) { n.Text = strings.Repeat("é", domain.MaxText) }).Check(), ""},
		"note, 20,001":               {with(note, func(n *domain.Note) { n.Text = strings.Repeat("é", domain.MaxText+1) }).Check(), "text"},
		"note of blanks":             {with(note, func(n *domain.Note) { n.Text = "\u00a0\u200b \u2800\n" }).Check(), "text"},
		"a reason of blanks":         {access.NewGlass{Reason: "lainnya", Why: strings.Repeat(" ", 25)}.Check(), "why"},
		"a reason of signs unseen":   {access.NewGlass{Reason: "lainnya", Why: strings.Repeat("\u200b", 25)}.Check(), "why"},
		"a reason with many blanks":  {access.NewGlass{Reason: "lainnya", Why: "demam" + strings.Repeat(" ", 25) + "x"}.Check(), "why"},
		"a reason":                   {access.NewGlass{Reason: "lainnya", Why: "anak demam tinggi malam ini"}.Check(), ""},
		"note, all wrong":            {domain.Note{Kind: "poem"}.Check(), "kind text at"},
		"document":                   {doc.Check(), ""},
		"document, a page that runs": {domain.Document{Kind: "ktp", Title: "KTP", Media: "text/html"}.Check(), "media"},
		"document, of a newer balai": {domain.Document{Kind: "ktp", Title: "KTP", Media: "application/octet-stream"}.Check(), ""},
		"document, wrong":            {domain.Document{Kind: "map", Media: "PNG", Size: -1, Digest: "x"}.Check(), "kind title media size digest"},
		"document, too big":          {with(doc, func(d *domain.Document) { d.Size = domain.MaxDocument + 1 }).Check(), "size"},
		"consent":                    {consent.Check(), ""},
		"sharing":                    {sharing.Check(), ""},
		"sharing with all":           {with(sharing, func(c *domain.Consent) { c.Recipient = "" }).Check(), "recipient"},
		"recipient of none":          {with(consent, func(c *domain.Consent) { c.Recipient = "SRK" }).Check(), "recipient"},
		"consent, wrong":             {domain.Consent{}.Check(), "scope purpose how givenBy at"},
		"withdrawn before":           {with(consent, func(c *domain.Consent) { c.Withdrawn = at.Add(-time.Hour) }).Check(), "withdrawn"},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			if got := names(tt.fieldErrors); got != tt.want {
				t.Fatalf("at fault: %q, want %q", got, tt.want)
			}
		})
	}
}

func with[T any](v T, f func(*T)) T {
	f(&v)
	return v
}

func TestParseBorn(t *testing.T) {
	at := time.Date(2026, 8, 17, 0, 0, 0, 0, time.UTC)
	tests := map[string]struct {
		young, old int // -1: not a birth date
	}{
		"2015-08-17":  {11, 11},
		"2015-08-18":  {10, 10},
		"2015-08":     {10, 11},
		"2015":        {10, 11},
		"2013..2017":  {8, 13},
		"2016-02-29":  {10, 10},
		"2015-02-29":  {-1, 0},
		"2015-13":     {-1, 0},
		"2017..2013":  {-1, 0},
		"15":          {-1, 0},
		"0015":        {-1, 0},
		"2015..":      {-1, 0},
		"17-08-2015":  {-1, 0},
		"":            {-1, 0},
		"2015-08-17 ": {-1, 0},
		"2027-01-01":  {0, 0},
	}
	for text, tt := range tests {
		t.Run(text, func(t *testing.T) {
			b, err := domain.ParseBorn(text)
			if tt.young < 0 {
				if !errors.Is(err, domain.Invalid) {
					t.Fatalf("read as %v, %v", b, err)
				}
				return
			}
			if err != nil {
				t.Fatal(err)
			}
			if young, old := b.Age(at); young != tt.young || old != tt.old {
				t.Fatalf("age %d to %d, want %d to %d", young, old, tt.young, tt.old)
			}
		})
	}
}

func FuzzParseBorn(f *testing.F) {
	for _, s := range []string{"2015-08-17", "2015-08", "2015", "2013..2017", "unknown", "2015..2013"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, s string) {
		b, err := domain.ParseBorn(s)
		if err != nil {
			if !errors.Is(err, domain.Invalid) {
				t.Fatalf("error %v", err)
			}
			return
		}
		if b.Last.Before(b.First) || b.First.Year() < 1880 || b.Last.Year() > 2200 {
			t.Fatalf("%q was read as %v to %v", s, b.First, b.Last)
		}
	})
}
