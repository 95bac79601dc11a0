package demo

import (
	"context"
	"errors"
	"time"

	"serasi/cmd/serasi/internal/cli/format"
	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/node/client"
)

// A demoProfession is an account at the first balai, whose login is its role.
type demoProfession struct {
	role, name string
	tasks      map[string]string // by the key of an invented person
}

var demoProfessions = []demoProfession{
	{"psikolog", "Laras Contoh", map[string]string{"srk-paimin": "Konseling: rencana setelah pulang", "srk-arif": "Sesi bermain bersama ibunya"}},
	{"perawat", "Yanti Contoh", map[string]string{"srk-sugeng": "Catat obat baru dari RSUD", "srk-bambang": "Periksa luka tekan"}},
	{"terapis", "Fajar Contoh", map[string]string{"srk-salsa": "Latihan duduk, 30 menit", "srk-wiyono": "Latihan keseimbangan"}},
	{"pengasuh", "Painem Contoh", map[string]string{"srk-suparti": "Temani sarapan", "srk-paimin": "Tulis catatan harian"}},
	{"instruktur", "Gunawan Contoh", map[string]string{"srk-dewi": "Nilai kemeja pertamanya", "srk-bambang": "Siapkan kayu untuk bangku"}},
	{"pendamping", "Rudi Contoh", map[string]string{"srk-marni": "Kunjungan rumah", "srk-salsa": "Temui orang tuanya"}},
	{"sekretariat", "Endang Contoh", nil},
}

// hireProfessions gives the first balai its other professions, visits without network, and training.
func (d *Cluster) hireProfessions(ctx context.Context) error {
	code := d.State.Nodes[0].Code
	_, err1 := d.As(code, Head).SetOfflineRule(ctx, client.OfflineSwitch{Allowed: true})
	_, err2 := d.As(code, Head).SwitchTraining(ctx, client.TrainingSetting{On: true})
	if err := errors.Join(err1, err2); err != nil {
		return err
	}
	return poll.InParallel(demoProfessions, func(p demoProfession) error {
		in := client.NewUser{Login: p.role, Name: p.name, Roles: []string{p.role}, Password: d.State.Password}
		u, err := d.As(code, Admin).CreateUser(ctx, in)
		if err != nil {
			return err
		}
		for key, what := range p.tasks {
			id, today := d.State.Cases[key], d.now().In(format.WIB).Format(time.DateOnly)
			_, err1 := d.As(code, Head).AddMember(ctx, id, client.NewTeamMember{User: u.ID, As: p.role})
			_, err2 := d.As(code, Worker).AddTask(ctx, id, client.AddTaskInput{What: what, Due: today, For: u.ID})
			if err := errors.Join(err1, err2); err != nil {
				return err
			}
		}
		return d.beginOwnPart(ctx, p.role, u.ID)
	})
}
