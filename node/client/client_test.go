package client_test

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"serasi/node/client"
)

func TestPinnedTrustsOneCertificate(t *testing.T) {
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_, _ = io.WriteString(w, `{"ready":true}`)
	}))
	defer server.Close()
	right := fmt.Sprintf("%x", sha256.Sum256(server.Certificate().Raw))
	for _, pin := range []string{right, strings.Repeat("0", 64), ""} {
		c := client.Client{URL: server.URL, HTTP: &http.Client{Transport: client.Transport(client.Pinned(pin))}}
		if health, err := c.Healthz(t.Context()); health.Ready != (pin == right) {
			t.Errorf("with the fingerprint %q: %+v, %v", pin, health, err)
		}
	}
}

func TestAnswersOfSomethingThatIsNoNode(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/healthz" {
			w.WriteHeader(http.StatusBadGateway)
		}
		_, _ = io.WriteString(w, "<html>")
	}))
	defer server.Close()
	c := client.Client{URL: server.URL + "/"}
	if _, err := c.Healthz(t.Context()); !errors.Is(err, client.ErrUnreadable) {
		t.Errorf("a page in place of JSON gave %v", err)
	}
	var errs []error
	for _, err := range client.All(func(string) (client.Page[client.User], error) { return c.ListUsers(t.Context()) }) {
		errs = append(errs, err)
	}
	if len(errs) != 1 || !client.IsStatus(errs[0], http.StatusBadGateway) {
		t.Errorf("a list behind a failing proxy gave %v", errs)
	}
}
