package pages_test

import (
	"context"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"serasi/node/tests/webtest"
)

func TestAPageThatRunsOutOfTimeSaysSo(t *testing.T) {
	w := webtest.New(t)
	over, cancel := context.WithTimeout(t.Context(), 0)
	defer cancel()
	answer := httptest.NewRecorder()
	w.Server.Config.Handler.ServeHTTP(answer, httptest.NewRequestWithContext(over, http.MethodGet, "/masuk", nil))
	if answer.Code != http.StatusServiceUnavailable || !strings.Contains(answer.Body.String(), "Belum bisa sekarang") {
		t.Errorf("%d: %s", answer.Code, answer.Body)
	}
}
