package i18n

import (
	"context"
	"strings"
)

// ForScript returns the texts whose ids begin with prefix, by the rest of their ids. Their one placeholder becomes {n}.
func ForScript(ctx context.Context, prefix string) map[string]string {
	book := Of(ctx)
	texts := map[string]string{}
	book.all.mu.RLock()
	for _, text := range book.all.unread[tags[book.Lang]] {
		if name, found := strings.CutPrefix(text.id, prefix); found {
			texts[name] = text.id
		}
	}
	book.all.mu.RUnlock()
	for name, id := range texts {
		texts[name] = T(ctx, id, "n", "{n}")
	}
	return texts
}
