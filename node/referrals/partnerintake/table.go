package partnerintake

import (
	"context"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/paging"
)

// Table is the whole register for a spreadsheet: numbers and dates, and no name of a person.
func (svc *StaffService) Table(ctx context.Context, by domain.Actor, q Query, lang domain.Language) (paging.Table, error) {
	q.Cursor, q.Limit = "", 0
	page, err := svc.List(ctx, by, q)
	return svc.table(page.Items, lang), err
}

// Table is the agent's list for a spreadsheet, and who takes it away, for the audit trail.
func (s *PartnerService) Table(ctx context.Context, a Agent, q Query, lang domain.Language) (paging.Table, domain.Actor, error) {
	q.Cursor, q.Limit = "", 0
	day, err := s.Day(ctx, a, q)
	return s.table(day.Items, lang), a.actor, err
}

// inIndonesian holds the words of a table whose codes are English.
var inIndonesian = map[string]string{
	string(Draft): "draf", string(Checking): "diperiksa", string(Initials): "menunggu paraf",
	string(Signing): "menunggu tanda tangan", string(Sent): "dikirim", string(Received): "sampai di balai",
	string(Accepted): "diterima", string(Declined): "ditolak", string(Withdrawn): "ditarik",
	OwesAnswer: "jawaban", OwesReading: "membaca", OwesNews: "kabar", OwesRefusal: "penolakan",
}

func (c *core) table(list []InboundReferral, lang domain.Language) paging.Table {
	t := paging.New("kiriman-mitra", lang,
		"Mitra|Nomor mitra|Dikirim|Keadaan|Kasus|Diterima|Dilayani|Dirujuk|Selesai|Kewajiban balai|Batas",
		"Partner|Its number|Sent|State|Case|Accepted|Served|Referred|Left|Owed by the balai|Due")
	day := func(t time.Time) string {
		if t.IsZero() {
			return ""
		}
		return string(c.dayOf(t))
	}
	for _, one := range list {
		state, owed, p := string(one.State), one.Owed, one.Progress
		if lang != domain.English {
			state, owed = inIndonesian[state], inIndonesian[owed]
		}
		t.Rows = append(t.Rows, []string{
			one.PartnerName, one.Number, day(one.Sent), state, one.CaseNumber,
			string(p.Accepted), string(p.Served), string(p.Referred), string(p.Left), owed, day(one.Due),
		})
	}
	return t
}

// AccountsTable is what Accounts returns, for a spreadsheet.
func (svc *StaffService) AccountsTable(
	ctx context.Context, by domain.Actor, code domain.BalaiCode, lang domain.Language,
) (paging.Table, error) {
	list, err := svc.Accounts(ctx, by, code)
	t := paging.New("akun-mitra", lang, "Mitra|Akun|Nama|Peran|Ditutup|Belum dipakai", "Partner|Login|Name|Role|Closed|Not set up")
	tick := map[bool]string{true: "x"}
	for _, a := range list {
		t.Rows = append(t.Rows, []string{string(code), a.Login, a.Name, string(a.Role), tick[a.Disabled], tick[a.Unclaimed]})
	}
	return t, err
}
