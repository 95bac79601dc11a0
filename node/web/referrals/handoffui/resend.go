package handoffui

import "serasi/node/domain/referral"

// This file says what became of a summary or message that its recipient could not decrypt after a restore.

// resendNotices returns the ids of the notices about such texts. Once the handoff has ended, nobody has to phone about one.
func resendNotices(h referral.Handoff) (ids []string) {
	add := func(prefix string, state referral.ResendState) {
		needsCall := state == referral.ResendFailed && h.Ended.IsZero()
		if needsCall || state == referral.ResendWaiting {
			ids = append(ids, prefix+string(state))
		}
	}
	add("resend.incoming.", h.Resend.Incoming)
	add("resend.outgoing.", h.Resend.Outgoing)
	return ids
}

func (v *pageRequest) missingSummaryWords(h referral.Handoff) string {
	if h.Box == referral.In && h.Resend.Incoming == referral.ResendWaiting {
		return v.T("resend.text.waiting")
	}
	return v.T("handoff.letter.gone")
}

// remarkText translates the placeholder that stands for an unreadable text.
func (v *pageRequest) remarkText(h referral.Handoff, r referral.Remark) string {
	switch {
	case !r.IsUnreadable():
		return r.Text
	case h.Resend.Incoming == referral.ResendWaiting:
		return v.T("resend.text.waiting")
	}
	return v.T("resend.text.failed")
}
