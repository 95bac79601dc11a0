package folder

import (
	"net/http"
	"net/netip"
	"net/url"
	"strings"

	"serasi/federation/link"
)

// Proxy returns the proxy of the settings, or else that of the environment (HTTPS_PROXY,
// NO_PROXY). Check has passed.
func (c Config) Proxy() link.Proxy {
	named, _ := link.ParseProxy(c.DialProxy)
	return func(addr string) *url.URL {
		if named != nil {
			return named
		}
		at, err := http.ProxyFromEnvironment(&http.Request{URL: &url.URL{Scheme: "https", Host: addr}})
		if err != nil || at == nil || at.Scheme != "http" && at.Scheme != "https" {
			return nil
		}
		return at
	}
}

// AllowedWebhooks reads c.WebhookAllow. It reports false unless each entry is one address with its port.
func (c Config) AllowedWebhooks() (list []netip.AddrPort, ok bool) {
	for entry := range strings.FieldsSeq(strings.ReplaceAll(c.WebhookAllow, ",", " ")) {
		at, err := netip.ParseAddrPort(entry)
		if err != nil || at.Port() == 0 || at.Addr().Unmap().IsUnspecified() {
			return nil, false
		}
		list = append(list, netip.AddrPortFrom(at.Addr().Unmap(), at.Port()))
	}
	return list, true
}
