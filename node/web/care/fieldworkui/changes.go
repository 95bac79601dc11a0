package fieldworkui

import "serasi/node/care/fieldwork"

func (v *pageRequest) packChanges() error {
	has := fieldwork.PhoneCopy{Pack: v.Query("paket"), Have: v.Query("ada"), Entries: v.Query("isian")}
	return v.answerScript(v.Fieldwork.Changes(v.Ctx, v.By, has, v.Lang))
}
