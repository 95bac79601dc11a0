package table

var _ = settings(
	Setting{ID: "form drafts", Row: "formedit.drafts"},
	Setting{ID: "form history ", Prefix: true, Row: "forms.History"},
)
