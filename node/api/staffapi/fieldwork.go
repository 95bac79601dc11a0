package staffapi

import (
	"serasi/node/care/fieldwork"
	"serasi/node/domain"
	"serasi/node/platform/access"
)

// FieldCalls returns the calls for work on a phone without a connection.
func FieldCalls(field *fieldwork.Service) Calls {
	return func(a *API) { fieldRoutes(a.chapter("professions"), field) }
}

type fieldChangesQuery struct {
	Have    string `query:"have" maxLength:"1400" doc:"With commas: the phone's versions, and the first 12 digits of each case it deleted"`
	Entries string `query:"entries" maxLength:"1700" doc:"With commas: up to 50 entries that you have sent"`
}

func fieldRoutes(r chapter, field *fieldwork.Service) {
	r.get("/field", "getFieldRule", domain.ReadStatus).does("Whether workers may take people along on a phone", passActor(field.Rule))
	r.put("/field", "setFieldRule", access.AllowOffline).does("Allow or forbid taking people along", passBody(field.SetRule))
	r.post("/field/packs", "takeFieldPack", domain.AddToCase).does("Take up to 100 people along, with their forms",
		withBody(func(c call, in fieldwork.NewFieldPack) (fieldwork.FieldPack, error) {
			return field.Take(c, c.by, in, c.lang)
		}))
	r.get("/field/packs/{id}", "getFieldStatus", domain.AddToCase).does("Who may stay on the phone", passID(field.Status))
	r.get("/field/packs/{id}/changes", "getFieldChanges", domain.AddToCase).does("Changed cards and forms, and the states of sent entries",
		withParams(func(c call, q fieldChangesQuery) (fieldwork.FieldChanges, error) {
			return field.Changes(c, c.by, fieldwork.PhoneCopy{Pack: c.id(), Have: q.Have, Entries: q.Entries}, c.lang)
		}))

	r.post("/field/entries", "sendFieldEntry", domain.AddToCase).does("Hand in a sealed entry; sending it again changes nothing",
		passBody(field.Receive))
	r.get("/field/entries", "listFieldEntries", domain.AddToCase).does("Entries that wait for your decision",
		withParams(func(c call, q Paging) (domain.Page[fieldwork.WaitingEntry], error) {
			return field.Waiting(c, c.by, q.Cursor, q.Limit)
		}))
	r.get("/field/entries/{id}", "getFieldEntry", domain.AddToCase).does("A waiting entry with its content", passID(field.Content))
	r.post("/field/entries/{id}/file", "fileFieldEntry", domain.AddToCase).does("File a waiting entry", passIDBody(field.File))
	r.post("/field/entries/{id}/discard", "discardFieldEntry", domain.AddToCase).does("Delete a waiting entry",
		passIDNoContent(field.Discard))

	r.get("/field/phones", "listFieldPhones", domain.KeepPrivacy).does("The phones to which people were taken",
		withParams(func(c call, q Paging) (domain.Page[fieldwork.FieldPhone], error) {
			return field.Phones(c, c.by, q.Cursor, q.Limit)
		}))
	r.get("/field/phones/{id}", "getFieldPhone", domain.KeepPrivacy).does("Whose data was on a phone",
		withParams(func(c call, q Paging) (fieldwork.FieldExposure, error) {
			return field.Exposure(c, c.by, c.id(), q.Cursor, q.Limit)
		}))
	r.post("/field/reports", "reportFieldPhone", domain.AddToCase).does("Say how much a phone has not sent, and get the node's time",
		passBody(field.Report))
	r.get("/field/unsent", "listPhonesInUse", domain.ManageNode).does("The phones that may hold unsent work",
		passActor(field.PhonesInUse))
	r.post("/field/phones/{id}/lost", "reportPhoneLost", domain.KeepPrivacy).does("Report a phone as lost",
		passIDNoContent(field.ReportLost))
}
