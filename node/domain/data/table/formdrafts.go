package table

var _ = settings(
	Setting{ID: "form drafts"},
	Setting{ID: "form history ", Prefix: true},
)
