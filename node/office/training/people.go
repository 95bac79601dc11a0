package training

import (
	"context"
	"crypto/rand"
	"errors"
	"slices"
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/staffing"
	"serasi/node/platform/access"
	"serasi/node/referrals/partner"
)

// Services are those of an empty practice ground.
type Services struct {
	Accounts *access.Accounts
	Cases    *caseload.Cases
	Partners *partner.Register
	Today    domain.Day
}

// Staff are the invented colleagues, one for each of Roles.
type Staff map[domain.Role]domain.Actor

type inventedPerson struct {
	name, sex, born, need string
	openedBy              domain.Role
	tasks                 map[domain.Role]string // whoever has one is in the team
}

var inventedPeople = []inventedPerson{
	{"Mbah Karto", "L", "1948", "Tinggal sendiri dan sering jatuh; perlu perawatan", domain.Worker, map[domain.Role]string{
		staffing.Nurse: "Ukur tekanan darah dan catat hasilnya",
		staffing.Carer: "Tulis catatan harian: makan, mandi, tidur",
	}},
	{"Melati", "P", "2015", "Belum sekolah; perlu kursi roda dan fisioterapi", domain.Worker, map[domain.Role]string{
		staffing.Therapist: "Ukur badan untuk kursi roda",
		staffing.Companion: "Kunjungi rumahnya dan tulis kunjungan itu",
	}},
	{"Bayu", "L", "2003", "Kehilangan kaki karena kecelakaan; ingin bekerja lagi", domain.Worker, map[domain.Role]string{
		staffing.Psychologist: "Sesi konseling pertama",
		staffing.Instructor:   "Tanyakan kursus yang diminatinya",
	}},
	{"Sumi", "P", "1975", "Ditemukan di terminal tanpa KTP", domain.FrontDesk, nil},
}

// Populate gives a ground its staff, a house, a partner and a few people with something to do.
func Populate(ctx context.Context, r Services) (Staff, error) {
	staff, err := hire(ctx, r.Accounts)
	if err != nil {
		return nil, err
	}
	head := staff[domain.Head]
	dormitory := care.Dormitory{Name: "Asrama Latihan", Beds: []care.Bed{{Name: "1"}, {Name: "2"}, {Name: "3"}, {Name: "4"}}}
	_, err1 := r.Cases.Care().PutDormitory(ctx, head, 0, dormitory)
	_, err2 := r.Partners.Add(ctx, head, partner.Details{Name: "RSUD Latihan", Kind: "rumah sakit"})
	errs := []error{err1, err2}
	for _, p := range inventedPeople {
		errs = append(errs, p.register(ctx, r, staff))
	}
	return staff, errors.Join(errs...)
}

func hire(ctx context.Context, accounts *access.Accounts) (Staff, error) {
	staff := Staff{}
	admin := domain.Actor{User: "training", Roles: []domain.Role{domain.AdminIT}, Via: "node"}
	// The head comes last: from then on some accounts take two people.
	roles := slices.DeleteFunc(slices.Clone(Roles), func(r domain.Role) bool { return r == domain.Head })
	for _, role := range append(roles, domain.Head) {
		u, err := accounts.Create(ctx, admin, access.NewUser{
			Login:    strings.ReplaceAll(string(role), " ", "-"),
			Name:     "Latihan " + string(role),
			Roles:    []domain.Role{role},
			Unit:     "latihan",
			Password: strings.Join(strings.Split(rand.Text(), ""), "."), // nobody uses it; the dots keep the login out of it
		})
		if err != nil {
			return nil, err
		}
		if staff[role], err = accounts.Actor(u.ID, "node"); err != nil {
			return nil, err
		}
	}
	return staff, nil
}

func (p inventedPerson) register(ctx context.Context, r Services, staff Staff) error {
	c, _, _, err := r.Cases.Open(ctx, staff[p.openedBy], domain.Intake{
		Need:    p.need,
		Urgency: domain.NotUrgent,
		Basis:   domain.ByPublicTask,
		Claims: []domain.IdentityDetail{
			{Kind: domain.DetailName, Value: p.name + " Rekaan", Standing: domain.Stated},
			{Kind: domain.DetailSex, Value: p.sex, Standing: domain.Stated},
			{Kind: domain.DetailBorn, Value: p.born, Standing: domain.Stated},
			{Kind: domain.DetailDomicile, Value: "Jalan Rekaan, Desa Latihan", Standing: domain.Stated},
		},
	})
	if err != nil {
		return err
	}
	for role, what := range p.tasks {
		user := staff[role].User
		_, err1 := r.Accounts.AddMember(ctx, staff[domain.Head], c.ID, access.NewTeamMember{User: user, As: string(role)})
		_, err2 := r.Cases.Care().AddTask(ctx, staff[domain.Worker], c.ID, care.Task{What: what, Due: r.Today, For: user})
		if err := errors.Join(err1, err2); err != nil {
			return err
		}
	}
	return nil
}
