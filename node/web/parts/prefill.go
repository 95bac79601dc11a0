package parts

import (
	"serasi/node/domain"
	"serasi/node/domain/copyrules"
	"serasi/node/web"
	"serasi/node/web/ui"
)

// PrefillField names the hidden field that holds what another field was prefilled with. It is saved
// with an unfinished form, so that form can follow the case when it is opened days later.
func PrefillField(name string) string { return "awal." + name }

// FollowPrefill brings a prefilled field up to date, and keeps what the user typed. If the field has changed or cannot
// be merged, it gets a fault, so that the user reads it before sending the form.
func FollowPrefill(v *web.PageRequest, f *ui.Form, name, current string) {
	f.Set(name, current)
	f.Set(PrefillField(name), current)
	text := LongText(f, name)
	base := LongText(f, PrefillField(name))
	f.Values.Set(PrefillField(name), current)
	switch merged, conflict := copyrules.MergeField(name, base, text, LongText(f, PrefillField(name))); {
	case conflict:
		f.Values.Set(name, merged)
		f.FieldErrors = append(f.FieldErrors, PrefillConflict(v, name, current))
	case merged != text:
		f.Values.Set(name, merged)
		f.FieldErrors = append(f.FieldErrors, domain.FieldError{Field: name, Words: v.T("prefill.updated")})
	}
}

// PrefillConflict asks the user to compare a field with what the case says now.
func PrefillConflict(v *web.PageRequest, name, current string) domain.FieldError {
	if current == "" {
		return domain.FieldError{Field: name, Words: v.T("prefill.gone")}
	}
	return domain.FieldError{Field: name, Words: v.T("prefill.conflict", "text", current)}
}
