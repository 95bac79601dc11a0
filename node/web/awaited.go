package web

import (
	"serasi/node/casework/referral"
	"serasi/node/waits"
)

// No page says by itself who is waited for. It asks package waits, which also makes the page of the day.

// awaited says for whom the errand of a kind at a page waits, or that nobody can do it. It is "" if
// nothing waits.
func (v *visit) awaited(kind, page string) (sentence string, somebody bool) {
	names, waiting, err := v.cfg.Waits.Awaited(v.ctx, kind, page)
	switch {
	case err != nil:
		v.cfg.Log.Warn("who is waited for is not known", "request", v.id, "err", err)
		return "", false
	case !waiting:
		return "", false
	case len(names) == 0:
		return v.t("awaited.nobody"), false
	}
	return v.t("awaited.names", "who", joinNonEmpty(names...)), true
}

func (v *visit) awaitedWords(kind, page string) string {
	sentence, _ := v.awaited(kind, page)
	return sentence
}

// savedFor is the notice after something was saved for somebody else to act on. promise names them.
func (v *visit) savedFor(promise, kind, page string) string {
	if _, somebody := v.awaited(kind, page); !somebody {
		return v.t("care.saved")
	}
	return promise
}

func preparedPath(p referral.Prepared) string { return "/rujukan/disiapkan/" + p.ID }

func (v *visit) preparedNotice(p referral.Prepared) string {
	return v.savedFor(v.t("prepared.asked"), waits.ToSign, preparedPath(p))
}
