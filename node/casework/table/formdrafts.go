package table

var _ = settings(Setting{ID: "form drafts", Row: "formedit.drafts"})
