package httpserver

import (
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"strings"

	"github.com/miekg/dns"
)

// A binding is a CAA record that lets one account of one authority get certificates for a name,
// and nobody else (RFC 8657).
type binding struct {
	name, account string
	issuers       []string // the names by which the authority knows itself in CAA
}

// record is the line for the zone of the name.
func (b binding) record() string {
	return fmt.Sprintf(`%s. CAA 0 issue "%s; accounturi=%s"`, b.name, b.issuers[0], b.account)
}

// holds looks for the records that count for the name: its own, or else the nearest above it
// (RFC 8659). After an error nothing is known.
func (b binding) holds(ctx context.Context, resolver string) (bool, error) {
	for name := b.name; name != ""; _, name, _ = strings.Cut(name, ".") {
		answer, err := askCAA(ctx, resolver, name)
		if err != nil {
			return false, err
		}
		var records []*dns.CAA
		for _, r := range answer {
			switch r := r.(type) {
			case *dns.CNAME: // the records are then those of another zone, as likely as not the relay's
				return false, nil
			case *dns.CAA:
				records = append(records, r)
			}
		}
		if len(records) > 0 {
			return b.isAllThatIssues(records), nil
		}
	}
	return false, nil
}

// isAllThatIssues reports whether records let our account issue, and no other. It passes over
// issuewild: a wildcard is proven in the DNS, which a relay cannot write.
func (b binding) isAllThatIssues(records []*dns.CAA) (ours bool) {
	for _, r := range records {
		parts := strings.Split(r.Value, ";")
		issuer := strings.ToLower(strings.TrimSpace(parts[0]))
		if !strings.EqualFold(r.Tag, "issue") || issuer == "" { // an empty one allows nobody
			continue
		}
		var accounts []string
		for _, parameter := range parts[1:] {
			if key, value, _ := strings.Cut(parameter, "="); strings.TrimSpace(key) == "accounturi" {
				accounts = append(accounts, strings.TrimSpace(value))
			}
		}
		if ours = slices.Contains(b.issuers, issuer) && slices.Equal(accounts, []string{b.account}); !ours {
			return false
		}
	}
	return ours
}

// askCAA asks one resolver, or without one those of this machine. Package net cannot ask for CAA.
func askCAA(ctx context.Context, resolver, name string) ([]dns.RR, error) {
	servers := []string{resolver}
	if resolver == "" {
		conf, err := dns.ClientConfigFromFile("/etc/resolv.conf")
		if err != nil {
			return nil, err
		}
		servers = nil
		for _, host := range conf.Servers {
			servers = append(servers, net.JoinHostPort(host, conf.Port))
		}
	}
	errs := []error{errors.New("no resolver answers for CAA")}
	question := new(dns.Msg).SetQuestion(dns.Fqdn(name), dns.TypeCAA).SetEdns0(1232, false)
	for _, server := range servers {
		reply, _, err := new(dns.Client).ExchangeContext(ctx, question, server)
		if err == nil && reply.Truncated {
			reply, _, err = (&dns.Client{Net: "tcp"}).ExchangeContext(ctx, question, server)
		}
		if err == nil && (reply.Rcode == dns.RcodeSuccess || reply.Rcode == dns.RcodeNameError) {
			return reply.Answer, nil
		}
		errs = append(errs, err)
	}
	return nil, errors.Join(errs...)
}
