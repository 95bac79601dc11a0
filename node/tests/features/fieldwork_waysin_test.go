package features_test

import (
	"net/http"
	"slices"
	"testing"

	"serasi/node/care/fieldwork"
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/danger"
	"serasi/node/domain/forms"
	"serasi/node/domain/todo"
	"serasi/node/office/tasklist"
	"serasi/node/tests/nodetest"
)

// These tests are here because the phone is half of the ways in. node/tests/architecture/testdata/waysin.txt names their rows.

const (
	alarming = "Dua hari ini bilang ingin mati"
	knownNIK = "3323010101500001"
)

func plan(id domain.CaseID) fieldEntry { return rapid(id, "bunuh_diri", "rencana") }

func urgentVisit(id domain.CaseID) fieldEntry {
	return fieldEntry{Kind: fieldwork.KindVisit, Case: id, Values: values("text", "Dirantai di dapur", "danger", "violence")}
}

func selfHarm(id domain.CaseID) fieldEntry {
	return fieldEntry{Kind: fieldwork.KindIncident, Case: id, Values: values("incident", "menyakiti diri", "text", "Luka di tangan")}
}

func (b fieldBalai) post(login, path string, in any) { b.Must(login, http.MethodPost, path, in, nil) }

func (b fieldBalai) signs(id domain.CaseID) []danger.Sign {
	var view caseload.DangerView
	b.Must("head", http.MethodGet, "/cases/"+string(id)+"/danger", nil, &view)
	return view.Mark.Signs
}

// wantTaskToday waits until somebody has a task that is due today at the latest.
func (b fieldBalai) wantTaskToday(login string, is func(todo.TaskItem) bool) {
	b.t.Helper()
	var page struct{ Items []todo.TaskItem }
	defer func() {
		if b.t.Failed() {
			b.t.Logf("the tasks: %+v", page.Items)
		}
	}()
	b.cluster.WaitFor("a task for today for the "+login, func() bool {
		page.Items = nil
		b.Must(login, http.MethodGet, "/errands", nil, &page)
		return slices.ContainsFunc(page.Items, func(e todo.TaskItem) bool {
			if e.Due.IsZero() { // to read a mark has no deadline: it stands above all else
				return is(e) && e.Kind == tasklist.InDanger
			}
			return is(e) && domain.DayOf(e.Due.UTC()) <= domain.DayOf(b.Now().UTC())
		})
	})
}

func (b fieldBalai) wantAlarm(id domain.CaseID) {
	b.t.Helper()
	if signs := b.signs(id); len(signs) != 1 {
		b.t.Fatalf("want one sign, have %+v", signs)
	}
	b.wantTaskToday("supervisor", func(e todo.TaskItem) bool { return e.Case == id && len(e.Dangers) > 0 })
}

var signsByWay = map[string]func(b fieldBalai, id domain.CaseID){
	"a form": func(b fieldBalai, id domain.CaseID) {
		var sheet forms.FormInstance
		b.Must("worker", http.MethodPost, "/cases/"+string(id)+"/forms", object{"form": "F2"}, &sheet)
		answers := nodetest.At{Body: object{"values": values("bunuh_diri", "rencana")}}
		b.Must("worker", http.MethodPut, "/cases/"+string(id)+"/forms/"+string(sheet.ID)+"/sections/keselamatan", answers, nil)
	},
	"an urgent note": func(b fieldBalai, id domain.CaseID) {
		b.post("worker", "/cases/"+string(id)+"/notes", object{"kind": "visit", "text": "Lebam", "danger": "violence"})
	},
	"an urgent note of a colleague": func(b fieldBalai, id domain.CaseID) {
		b.post("worker", "/assisted/"+string(id)+"/notes", object{"text": "Lebam", "danger": "other"})
	},
	"an urgent result of a visit": func(b fieldBalai, id domain.CaseID) {
		var task care.Record[care.Task]
		b.Must("worker", http.MethodPost, "/cases/"+string(id)+"/tasks", object{"what": "Kunjungan", "due": domain.DayOf(b.Now())}, &task)
		b.post("worker", "/cases/"+string(id)+"/tasks/"+string(task.ID)+"/done", object{"result": "Lebam", "visit": true, "danger": "other"})
	},
	"a shift note that is sent again as urgent": func(b fieldBalai, id domain.CaseID) {
		var dormitory care.Dormitory
		b.Must("head", http.MethodPost, "/houses", object{"name": "Cempaka", "beds": []care.Bed{{Room: "A", Name: "1"}}}, &dormitory)
		b.post("worker", "/cases/"+string(id)+"/stays", care.Admission{Bed: dormitory.Beds[0].ID, From: domain.DayOf(b.Now().UTC())})
		for _, fears := range []string{"", "other", "other"} {
			b.post("worker", "/houses/"+string(dormitory.ID)+"/notes", object{"notes": []object{{"case": id, "text": "Gelisah", "danger": fears}}})
		}
	},
	"an incident": func(b fieldBalai, id domain.CaseID) {
		b.post("worker", "/cases/"+string(id)+"/incident-reports", object{"event": "kekerasan", "account": "Dipukul"})
	},
	"a form on a phone":      func(b fieldBalai, id domain.CaseID) { b.TakeAlong("worker", id).Send(plan(id)) },
	"a visit on a phone":     func(b fieldBalai, id domain.CaseID) { b.TakeAlong("worker", id).Send(urgentVisit(id)) },
	"an incident on a phone": func(b fieldBalai, id domain.CaseID) { b.TakeAlong("worker", id).Send(selfHarm(id)) },
	"a form that has changed": func(b fieldBalai, id domain.CaseID) {
		phone := b.TakeAlong("worker", id)
		changed, _ := forms.BuiltInByRef("F2/1")
		changed.Version, changed.Title.ID = 0, "Asesmen cepat balai"
		b.post("head", "/forms", changed)
		phone.Send(plan(id))
		b.waiting("worker")
	},
	"an answer that was lowered and is given again": func(b fieldBalai, id domain.CaseID) {
		phone := b.TakeAlong("worker", id)
		phone.Send(plan(id))
		lowering := danger.Lowering{Signs: []string{b.signs(id)[0].ID}, Reason: danger.Slip, Words: "Salah pilih jawaban"}
		b.post("supervisor", "/cases/"+string(id)+"/danger/lower", lowering)
		phone.Send(plan(id))
	},
}

func TestEveryWayInMarksAndAlerts(t *testing.T) {
	atFieldBalai(t, func(_ *testing.T, b fieldBalai) {
		for way, enter := range signsByWay {
			b.t.Log(way)
			id := b.open("Paimin").ID
			enter(b, id)
			b.wantAlarm(id)
		}
	})
}

// Each of these makes an entry about a case wait, and returns how to file it after all.
var reasonsToWait = map[string]func(b fieldBalai, id domain.CaseID, e fieldEntry) (file func()){
	"a wrong clock": func(b fieldBalai, id domain.CaseID, e fieldEntry) func() {
		e.At, e.Written = daysAgo(400), daysAgo(400)
		b.TakeAlong("worker", id).Send(e)
		return func() {
			w := b.waiting("worker", fieldwork.WrongClock)[0]
			b.decide("worker", w, decision{Accept: fieldwork.WrongClock, Day: domain.DayOf(b.Now().UTC())}, true)
		}
	},
	"a sender who may not open the case": func(b fieldBalai, id domain.CaseID, e fieldEntry) func() {
		b.send("sutini", b.TakeAlong("worker", id).Seal(e))
		return func() { b.accept("worker", fieldwork.OtherSender) }
	},
	"a duplicate": func(b fieldBalai, id domain.CaseID, e fieldEntry) func() {
		phone := b.TakeAlong("worker")
		e.Case = ""
		phone.Send(about(phone.Send(person("Paimin", "nik", knownNIK)), e))
		return func() {
			b.decide("worker", b.waiting("worker", fieldwork.PersonWaits, fieldwork.Duplicate)[1], decision{Case: id}, true)
		}
	},
}

func TestAWaitingEntryMarksItsPersonOnce(t *testing.T) {
	for reason, hold := range reasonsToWait {
		for _, of := range []func(domain.CaseID) fieldEntry{plan, urgentVisit, selfHarm} {
			t.Run(reason+"/"+string(of("").Kind), func(t *testing.T) {
				atFieldBalai(t, func(t *testing.T, b fieldBalai) {
					b.Hire("sutini", domain.Worker, "read", "write")
					id, namesake := b.open("Paimin").ID, b.open("Paimin").ID
					b.Claim(id, domain.DetailNIK, knownNIK, domain.Stated, "")
					file := hold(b, id, of(id))
					b.wantAlarm(id)
					b.wantTaskToday("supervisor", func(e todo.TaskItem) bool { return e.Kind == fieldwork.FieldDangerWaits })
					file()
					b.waiting("worker")
					b.wantAlarm(id)
					if signs := b.signs(namesake); len(signs) > 0 {
						t.Errorf("a namesake is marked: %+v", signs)
					}
				})
			})
		}
	}
}

var doubtsByWay = map[string]struct {
	told  string
	enter func(b fieldBalai)
}{
	"a registration": {"worker", func(b fieldBalai) { b.Open("Paimin", object{"need": alarming}) }},
	"a registration without a worker": {"head", func(b fieldBalai) {
		b.post("desk", "/cases", object{"need": alarming, "urgency": "normal", "basis": domain.ByPublicTask})
	}},
	"a remark in a register": {"head", func(b fieldBalai) {
		b.RunImport(b.Upload("Nama;L/P;Tanggal masuk;KET\nNgatinem;P;01-03-2020;pernah percobaan bunuh diri\n"))
	}},
	"a routine visit on a phone": {"worker", func(b fieldBalai) {
		id := b.open("Paimin").ID
		b.TakeAlong("worker", id).Send(fieldEntry{Kind: fieldwork.KindVisit, Case: id, Values: values("text", alarming)})
	}},
	"a referral of a partner": {"supervisor", func(b fieldBalai) {
		b.post("head", "/partners", object{"name": "LKS Kasih", "kind": "lks"})
		b.post("desk", "/inbound", object{"partner": "M00001", "number": "88", "name": "Paimin", "need": alarming})
	}},
	"a referral that is accepted": {"worker", func(b fieldBalai) {
		var sent struct{ ID string }
		b.post("head", "/partners", object{"name": "LKS Kasih", "kind": "lks"})
		b.Must("desk", http.MethodPost, "/inbound", object{"partner": "M00001", "number": "88", "name": "Paimin", "need": alarming}, &sent)
		b.post("worker", "/inbound/"+sent.ID+"/decision", object{"accept": true})
	}},
	"a message at the counter": {"worker", func(b fieldBalai) {
		b.post("desk", "/cases/"+string(b.open("Paimin").ID)+"/here", object{"text": alarming})
	}},
	"a request": {"supervisor", func(b fieldBalai) { b.post("desk", "/public-requests", object{"need": alarming}) }},
}

func TestEveryDoubtIsATaskForToday(t *testing.T) {
	for way, doubt := range doubtsByWay {
		t.Run(way, func(t *testing.T) {
			atFieldBalai(t, func(_ *testing.T, b fieldBalai) {
				doubt.enter(b)
				b.wantTaskToday(doubt.told, func(e todo.TaskItem) bool { return e.Doubt })
				for _, c := range b.Cases() {
					if signs := b.signs(c.ID); len(signs) > 0 {
						b.t.Errorf("mere words marked somebody: %+v", signs)
					}
				}
			})
		})
	}
}

func TestTheDangerOfAWaitingEntryFollowsATransfer(t *testing.T) {
	atFieldBalai(t, func(t *testing.T, b fieldBalai) {
		id, kpg := b.open("Paimin").ID, fieldBalai{b.cluster.Of("KPG"), t, b.cluster}
		phone := b.TakeAlong("worker", id)
		h := b.Offer(id, "KPG", nil).ID
		kpg.WaitStage(h, "offered")
		kpg.Act(h, "accept", nil)
		kpg.WaitPacket(h)
		kpg.Act(h, "receive", nil)
		b.WaitStage(h, "received")
		b.cluster.Check()
		b.send("supervisor", phone.Seal(plan(id)))
		b.waiting("worker", fieldwork.OtherSender)
		there := kpg.Handoff(h).Case
		b.cluster.WaitFor("the mark", func() bool { return len(kpg.signs(there)) > 0 })
		kpg.wantTaskToday("supervisor", func(e todo.TaskItem) bool { return len(e.Dangers) > 0 })
	}, "KPG")
}
