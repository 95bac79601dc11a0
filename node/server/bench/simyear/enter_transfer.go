package simyear

import (
	"context"
	"fmt"
	"net/http"

	"serasi/node/client"
	"serasi/node/server/bench/simyear/truth"
)

// A handoff is a transfer as the two heads enter it.
type handoff struct {
	*truth.Transfer
	clerk            *Clerk
	sender, receiver *office
	id               string
}

func (c *Clerk) transferEntries(t *truth.Transfer) []entry {
	h := &handoff{Transfer: t, clerk: c, sender: c.offices[t.From.Balai], receiver: c.offices[t.To]}
	offer := onTime("offer", t.Offered, h.offer)
	changedPlans := client.Said{Reason: "rencana berubah"}
	switch t.Outcome {
	case truth.Declined:
		return []entry{offer, h.step(t.Answered, h.receiver, "decline", "declined", client.Said{Reason: "penuh"})}
	case truth.Withdrawn:
		return []entry{offer, h.step(t.Ended, h.sender, "withdraw", "withdrawn", changedPlans)}
	case truth.Cancelled:
		return []entry{
			offer,
			h.step(t.Answered, h.receiver, "accept", "accepted", client.Said{}),
			h.step(t.Ended, h.sender, "cancel", "cancelling", changedPlans),
			h.step(t.Ended, h.receiver, "confirm-cancel", "cancelled", client.Said{}),
		}
	default:
		worker := c.files[t.Next].account()
		record := map[string]string{
			"time": t.Ended.At(entryHour).Format("02/01/2006 15.04 MST"), "place": "Ruang penerimaan", "condition": "baik",
			"handedBy": c.files[t.From].account().Name, "receivedBy": worker.Name, "belongings": "satu tas",
		}
		list := []entry{offer}
		if t.Waitlisted != 0 {
			list = append(list, h.step(t.Waitlisted, h.receiver, "wait", "waitlisted", client.Said{Expected: t.Ended.At(entryHour)}))
		}
		return append(list,
			h.step(t.Answered, h.receiver, "accept", "accepted", client.Said{Worker: worker.ID}),
			h.step(t.Ended, h.sender, "depart", "departed", client.Said{}),
			h.step(t.Ended, h.receiver, "receive", "received", client.Said{Worker: worker.ID, Form: record}),
		)
	}
}

func (h *handoff) offer(ctx context.Context) error {
	saved, err := h.sender.head().OfferTransfer(ctx, h.clerk.CaseID(h.From), client.Terms{
		To: h.To.Code, Bidang: h.Field, Reason: "Lebih dekat dengan keluarga.", Wanted: "Layanan lanjutan.", Residential: true,
		Basis: "public task", BasisWhy: "Layanan tidak boleh terputus.",
	})
	if err != nil {
		return err
	}
	h.id = saved.ID
	return h.await(ctx, "offered")
}

func (h *handoff) step(day truth.Day, by *office, act, stage string, said client.Said) entry {
	return onTime(act, day, func(ctx context.Context) error {
		if _, err := by.head().ActOnHandoff(ctx, h.id, act, said); err != nil {
			return err
		}
		return h.await(ctx, stage)
	})
}

// await waits until both balai see a stage. After an acceptance it also waits for the file.
func (h *handoff) await(ctx context.Context, stage string) error {
	return h.clerk.env.Wait(ctx, fmt.Sprintf("handoff %s to be %s", h.id, stage), func() (bool, error) {
		sent, err := h.sender.head().GetHandoff(ctx, h.id)
		if err != nil || sent.Stage != stage || sent.Pending != "" {
			return false, err
		}
		got, err := h.receiver.head().GetHandoff(ctx, h.id)
		if client.IsStatus(err, http.StatusNotFound) {
			return false, nil
		}
		if h.Next != nil {
			h.clerk.files[h.Next].id = got.Case
		}
		return got.Stage == stage && got.Pending == "" && (stage != "accepted" || got.Packet == "here"), err
	})
}
