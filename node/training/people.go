package training

import (
	"context"
	"crypto/rand"
	"errors"
	"slices"
	"strings"

	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/partner"
)

// Rooms are those of an empty practice ground.
type Rooms struct {
	Accounts *access.Accounts
	Cases    *caseload.Cases
	Partners *partner.Register
	Today    casework.Day
}

// Staff are the invented colleagues, one for each of Roles.
type Staff map[casework.Role]casework.Actor

type inventedPerson struct {
	name, sex, born, need string
	openedBy              casework.Role
	tasks                 map[casework.Role]string // whoever has one is in the team
}

var inventedPeople = []inventedPerson{
	{"Mbah Karto", "L", "1948", "Tinggal sendiri dan sering jatuh; perlu perawatan", casework.Worker, map[casework.Role]string{
		access.Nurse: "Ukur tekanan darah dan catat hasilnya",
		access.Carer: "Tulis catatan harian: makan, mandi, tidur",
	}},
	{"Melati", "P", "2015", "Belum sekolah; perlu kursi roda dan fisioterapi", casework.Worker, map[casework.Role]string{
		access.Therapist: "Ukur badan untuk kursi roda",
		access.Companion: "Kunjungi rumahnya dan tulis kunjungan itu",
	}},
	{"Bayu", "L", "2003", "Kehilangan kaki karena kecelakaan; ingin bekerja lagi", casework.Worker, map[casework.Role]string{
		access.Psychologist: "Sesi konseling pertama",
		access.Instructor:   "Tanyakan kursus yang diminatinya",
	}},
	{"Sumi", "P", "1975", "Ditemukan di terminal tanpa KTP", casework.FrontDesk, nil},
}

// Populate gives a ground its staff, a house, a partner and a few people with something to do.
func Populate(ctx context.Context, r Rooms) (Staff, error) {
	staff, err := hire(ctx, r.Accounts)
	if err != nil {
		return nil, err
	}
	head := staff[casework.Head]
	house := care.House{Name: "Asrama Latihan", Beds: []care.Bed{{Name: "1"}, {Name: "2"}, {Name: "3"}, {Name: "4"}}}
	_, err1 := r.Cases.Care().PutHouse(ctx, head, 0, house)
	_, err2 := r.Partners.Add(ctx, head, partner.Details{Name: "RSUD Latihan", Kind: "rumah sakit"})
	errs := []error{err1, err2}
	for _, p := range inventedPeople {
		errs = append(errs, p.register(ctx, r, staff))
	}
	return staff, errors.Join(errs...)
}

func hire(ctx context.Context, accounts *access.Accounts) (Staff, error) {
	staff := Staff{}
	admin := casework.Actor{User: "training", Roles: []casework.Role{casework.AdminIT}, Via: "node"}
	// The head comes last: from then on some accounts take two people.
	roles := slices.DeleteFunc(slices.Clone(Roles), func(r casework.Role) bool { return r == casework.Head })
	for _, role := range append(roles, casework.Head) {
		u, err := accounts.Create(ctx, admin, access.NewUser{
			Login:    strings.ReplaceAll(string(role), " ", "-"),
			Name:     "Latihan " + string(role),
			Roles:    []casework.Role{role},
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

func (p inventedPerson) register(ctx context.Context, r Rooms, staff Staff) error {
	c, _, _, err := r.Cases.Open(ctx, staff[p.openedBy], casework.Intake{
		Need:    p.need,
		Urgency: casework.NotUrgent,
		Basis:   casework.ByPublicTask,
		Claims: []casework.Claim{
			{Kind: casework.ClaimName, Value: p.name + " Rekaan", Standing: casework.Stated},
			{Kind: casework.ClaimSex, Value: p.sex, Standing: casework.Stated},
			{Kind: casework.ClaimBorn, Value: p.born, Standing: casework.Stated},
			{Kind: casework.ClaimDomicile, Value: "Jalan Rekaan, Desa Latihan", Standing: casework.Stated},
		},
	})
	if err != nil {
		return err
	}
	for role, what := range p.tasks {
		user := staff[role].User
		_, err1 := r.Accounts.AddMember(ctx, staff[casework.Head], c.ID, access.NewTeamMember{User: user, As: string(role)})
		_, err2 := r.Cases.Care().AddTask(ctx, staff[casework.Worker], c.ID, care.Task{What: what, Due: r.Today, For: user})
		if err := errors.Join(err1, err2); err != nil {
			return err
		}
	}
	return nil
}
