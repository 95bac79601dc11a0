package features_test

import (
	"net/http"
	"testing"

	"serasi/node/domain/referral"
	"serasi/node/domain/staffing"
	"serasi/node/office/tasklist"
)

// node/tests/journeys plays every order of the moves. These tests are about the pages and calls that record one.

func (x *transfer) cancel() {
	x.sender.Act(x.id, "cancel", object{"reason": "rencana berubah"})
	x.next.WaitStage(x.id, "cancelling")
}

func (x *transfer) agreeToCancel() {
	x.next.Act(x.id, "confirm-cancel", nil)
	x.sender.WaitStage(x.id, "cancelled")
	x.next.WaitStage(x.id, "cancelled")
}

func TestANurseSaysWithoutAConnectionThatSomebodyHasTurnedBack(t *testing.T) {
	withOffer(t, func(x *transfer) {
		x.sender.assign("nurse", staffing.Nurse)
		x.accept()
		x.depart()
		x.Cut("TMG")
		x.morning(3)
		x.sender.same(x.sender.isOfferedADose(), "false")
		x.sender.browser("nurse").open("/dampingan/" + string(x.sender.id) + "/obat").says("Apakah PM ini sudah kembali?").
			follow("Catat PM kembali").press("Simpan dan kirim").says("Obat apa yang diberikan")
		x.sender.post("/doses/return", object{"changed": "no"}, nil)
		x.sender.same(x.sender.isOfferedADose(), "true")
		x.Heal("TMG")
		x.WaitFor("the return at the destination", func() bool { return !x.next.Handoff(x.id).Back.IsZero() })
		x.next.browser("worker").open("/rujukan/" + string(x.id) + "/serah-terima").says("Saya sudah memastikan bahwa PM sekarang ada di sini")
		x.Check()
	})
}

func TestANurseWhoSaysThatSomebodyIsBackReadsNothingOfTheTransfer(t *testing.T) {
	withOffer(t, func(x *transfer) {
		x.accept()
		x.depart()
		path, back := "/handoffs/"+string(x.id)+"/notes", object{"kind": "returned"}
		x.sender.Hire("stranger", staffing.Nurse, "read", "write")
		x.sender.refuses(http.StatusForbidden, "stranger", path, back)
		x.sender.assign("nurse", staffing.Nurse)
		x.sender.refuses(http.StatusForbidden, "nurse", path, object{"kind": "not-departed"})
		var answer referral.Handoff
		x.sender.Must("nurse", http.MethodPost, path, back, &answer)
		x.sender.same([]any{answer.To, answer.Summary, len(answer.Notes)}, "[ <nil> 0]")
	})
}

func TestTheCheckOfTheMedicinesSaysThatSomebodyIsBackOnlyAfterTheEnd(t *testing.T) {
	withOffer(t, func(x *transfer) {
		x.accept()
		x.depart()
		x.morning(3)
		x.cancel()
		x.sender.post("/doses/return", object{"changed": "no"}, nil)
		x.sender.same(x.sender.isOfferedADose(), "false")
		x.agreeToCancel()
		x.next.browser("head").open("/rujukan/" + string(x.id)).says("Jika PM ternyata datang")
		x.sender.same([]any{x.sender.isOfferedADose(), len(x.sender.tasks("worker", tasklist.ToLocate))}, "[false 1]")
		x.sender.post("/doses/return", object{"changed": "no"}, nil)
		x.sender.same([]any{x.sender.isOfferedADose(), len(x.sender.tasks("worker", tasklist.ToLocate))}, "[true 0]")
	})
}

func TestTheCaseOfSomebodyWhoIsMissingCanBeClosed(t *testing.T) {
	withOffer(t, func(x *transfer) {
		x.accept()
		x.depart()
		x.lapse(17)
		x.sender.Close(x.sender.file())
		x.sender.same([]any{x.sender.file().Unsettled, len(x.sender.tasks("worker", tasklist.ToLocate))}, "[ 0]")
	})
}

func TestACancellationAfterTheArrivalSaysWhatStaysAndKeepsIt(t *testing.T) {
	withArrival(t, func(x *transfer) {
		x.morning(3)
		x.cancel()
		task := x.next.tasks("head", tasklist.ToAgreeToCancel)[0]
		x.next.same(task.Due.Sub(task.Since), "24h0m0s")
		x.next.browser("head").open(task.Form).says("tempat tidur dan obatnya tetap di sana")
		x.agreeToCancel()
		x.wantCareAtDestination()
		x.sender.post("/doses/return", object{"changed": "no"}, nil) // her arrival stands, so this is not "is back"
		x.wantCareAtDestination()
		if _, err := x.sender.TryOffer(x.sender.id, "MGL", nil); err == nil {
			x.T.Error("she is offered to a third balai while she lives at the destination")
		}
		x.noteReturn(x.sender)
		x.WaitFor("the question", func() bool { return len(x.next.tasks("worker", tasklist.ToConfirmReturn)) == 1 })
		for _, end := range []resident{x.sender, x.next} {
			end.browser("worker").open("/kasus/"+string(end.id)+"/obat").says("juga mencatat PM ini", "piket")
		}
		x.Check()
	})
}
