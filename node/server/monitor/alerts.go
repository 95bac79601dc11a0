package monitor

import (
	"slices"
	"time"

	"serasi/node/cluster/alert"
	"serasi/node/cluster/health"
	"serasi/node/domain"
)

// ownAdminFirst is how long the admin of a silent server has before the watchers at its backup peers are told too.
// If other servers fell silent with it, they are told at once.
const ownAdminFirst = 30 * time.Minute

// adminsOf returns the admins that this node mails if the server of a member falls silent.
func (m *Monitor) adminsOf(f health.Facts, p health.Peer) []health.AdminMail {
	if p.Said == nil || m.Folder.Config.Alerts.Relay == "" || !slices.Contains(watchedByDefault(f), p.Code) {
		return nil
	}
	return p.Said.Admins
}

// AbsentAdmins returns the admins of the balai that this node backs up, each with the state of their server.
func (m *Monitor) AbsentAdmins() (list []alert.AbsentAdmin) {
	facts, _ := m.lastLook()
	for _, p := range facts.Peers {
		for _, admin := range m.adminsOf(facts, p) {
			name := m.Folder.Names.Of(p.Code).ForAlert()
			alarm := m.alarmOf(p.Code)
			ward := alert.WardsOf(string(p.Code), domain.Label{ID: name, EN: name}, alarm)[0]
			ward.Known = alarm.Known && (!alarm.Ill || alarm.Cause.IsSilence()) // a node that runs tells its own admin
			ward.Phone = m.Folder.Names.Of(p.Code).Phone
			list = append(list, alert.AbsentAdmin{Mail: admin.Address, Language: admin.Language, Ward: ward})
		}
	}
	return list
}

func (m *Monitor) alarmOf(code domain.BalaiCode) health.Alarm {
	m.mu.Lock()
	defer m.mu.Unlock()
	alarm := m.watcher.Alarm(code)
	alarm.Since = alarm.Since.In(m.Folder.Zone)
	return alarm
}

// wardsOf returns the wards of a watcher here for a balai, the connection or the ledger.
func (m *Monitor) wardsOf(f health.Facts, all health.ClusterHealth, code domain.BalaiCode, name domain.Label) []alert.Ward {
	alarm := m.alarmOf(code)
	wards := alert.WardsOf(string(code), name, alarm)
	if b, _ := all.Of(code); alarm.Ill && len(b.Findings) > 0 {
		wards[0].Incident, _ = all.SharedIncident(code, b.Findings[0].Code)
	}
	p, isPeer := domain.First(f.Peers, func(p health.Peer) bool { return p.Code == code })
	if !isPeer {
		return wards
	}
	wards[0].Phone = m.Folder.Names.Of(code).Phone
	isDownAlone := alarm.Ill && alarm.First.IsSilence() && wards[0].Incident.Code == ""
	if isDownAlone && alarm.Lasted < ownAdminFirst && len(m.adminsOf(f, p)) > 0 {
		wards[0].Known = false
	}
	return wards
}

// nightInstall is told once for each release, when its two days of notice begin.
func nightInstall(f health.Facts, c health.Checkup, name domain.Label) []alert.Ward {
	reminder, due := domain.First(c.Reminders, func(a health.Finding) bool { return a.Code == health.CodeNightInstall })
	if !due {
		return nil
	}
	version := f.Release.Fetched
	return []alert.Ward{{Key: "release " + version, Name: name, Ill: true, Known: true, Release: version, Step: reminder.Step}}
}

// diskForecast is told once, while there is still time to make room.
func diskForecast(c health.Checkup, name domain.Label) []alert.Ward {
	reminder, due := domain.First(c.Reminders, func(a health.Finding) bool { return a.Code == "disk.forecast" })
	if !due {
		return nil
	}
	return []alert.Ward{{Key: "disk forecast", Name: name, Ill: true, Known: true, DiskFills: true, Step: reminder.Step}}
}
