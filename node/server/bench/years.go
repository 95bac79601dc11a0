package bench

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/search"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/forms"
	"serasi/node/server/datadir"
)

const (
	historyDays  = 5 * 365
	notesPerCase = 12 // one in two weeks
)

var (
	paragraph = strings.Repeat("PM mengikuti latihan berjalan dan bimbingan sosial bersama keluarga. ", 5)
	scan      = append([]byte("%PDF-1.4\n"), make([]byte, 64<<10)...)
)

// FillYears is FillServed for five years of a balai's work. Each case gets a consent, two documents, an
// assessment and twelve notes, and is closed after half a year. Nine in ten then get both aftercare visits.
// The cases with the lowest numbers are the newest.
func (Bench) FillYears(
	ctx context.Context, cfg datadir.Config, n int, leadOf func(i int) (user, unit string),
) (typed []string, err error) {
	people := inventPeople(n)
	return datadir.Use(cfg, func(f *datadir.Folder) ([]string, error) {
		today, index := f.Clock().In(f.Zone), search.New()
		return misspeltNames(people), inParallel(n, func(i int) (err error) {
			h := caseHistory{by: newWorker(), today: today, now: today.AddDate(0, 0, -i*historyDays/n)}
			user, unit := leadOf(i)
			h.by.User, h.by.Unit = domain.UserID(user), unit
			conf := f.CaseConfig(index)
			conf.Clock = func() time.Time { return h.now }
			if h.cases, err = caseload.New(conf); err != nil {
				return err
			}
			who := people[i]
			who.year = min(who.year, strconv.Itoa(h.now.Year()-20)) // adults give their own consent
			if err := h.admit(ctx, who); err != nil {
				return fmt.Errorf("admit an invented person: %w", err)
			}
			return h.serve(ctx, i%10 != 0)
		})
	})
}

func misspeltNames(people []person) (typed []string) {
	for i, p := range people[:min(len(people), 1000)] {
		typed = append(typed, search.Misspell(p.name, uint64(i)))
	}
	return typed
}

// A caseHistory writes one case through the use cases, on a clock of its own.
type caseHistory struct {
	cases      *caseload.Cases
	by         domain.Actor
	id         domain.CaseID
	now, today time.Time
}

// advance moves the clock, and reports whether that day has come yet.
func (h *caseHistory) advance(days int) bool {
	h.now = h.now.AddDate(0, 0, days)
	return h.now.Before(h.today)
}

func (h *caseHistory) admit(ctx context.Context, who person) error {
	c, _, _, err := h.cases.Open(ctx, h.by, intakeOf(who))
	if err != nil {
		return err
	}
	h.id = c.ID
	consent := domain.Consent{Scope: domain.ForProcessing, Purpose: "layanan", How: "written", GivenBy: "person"}
	_, err1 := h.cases.AddConsent(ctx, h.by, h.id, consent)
	_, err2 := h.cases.AddDocument(ctx, h.by, h.id, domain.Document{Kind: "ktp", Title: "KTP"}, bytes.NewReader(scan))
	_, err3 := h.cases.AddDocument(ctx, h.by, h.id, domain.Document{Kind: "kk", Title: "KK"}, bytes.NewReader(scan))
	if err := errors.Join(err1, err2, err3); err != nil {
		return err
	}
	return h.assess(ctx)
}

func (h *caseHistory) assess(ctx context.Context) error {
	sheet, err := h.cases.Forms().Begin(ctx, h.by, h.id, "F3")
	if err != nil {
		return err
	}
	text, points := []string{paragraph}, []string{"2"}
	for section, values := range map[string]forms.Values{
		"biologis":      {"riwayat": text, "catatan": text},
		"psikologis":    {"emosi": text, "perilaku": text},
		"sosial":        {"genogram": text, "relasi": text, "ekonomi": text},
		"spiritual":     {"ibadah": text},
		"keberfungsian": {"peran": points, "kebutuhan": points, "masalah": points, "relasi": points, "kegiatan": points, "kembang": points},
		"analisis":      {"analisis": text, "masalah": text, "rekomendasi": text},
	} {
		if _, err := h.cases.Forms().Save(ctx, h.by, h.id, sheet.ID, section, 0, values); err != nil {
			return err
		}
	}
	return nil
}

func (h *caseHistory) serve(ctx context.Context, withAftercare bool) error {
	for range notesPerCase {
		if !h.advance(14) {
			return nil
		}
		if _, err := h.cases.AddNote(ctx, h.by, h.id, domain.Note{Kind: "progress", Text: paragraph}); err != nil {
			return err
		}
	}
	file, err := h.cases.Get(ctx, h.by, h.id)
	if err != nil {
		return err
	}
	if _, err := h.cases.Close(ctx, h.by, h.id, file.Case.Version, "reunifikasi", ""); err != nil {
		return err
	}
	for _, month := range care.AftercareMonths {
		if !withAftercare || !h.advance(91) {
			return nil
		}
		visit := care.Visit{Day: domain.DayOf(h.now), Way: care.VisitWays[0], Month: month, Condition: paragraph}
		if _, err := h.cases.Care().Visits.Add(ctx, h.by, h.id, visit); err != nil {
			return err
		}
	}
	return nil
}
