#include "app/cluster_access.hpp"

#include <fcntl.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <memory>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

#include "app/child_process.hpp"
#include "app/output.hpp"
#include "app/signals.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/base/shell.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/client/http_client.hpp"

namespace tempo_admission::app {
namespace {

using Kubectl = std::unique_ptr<ChildProcess>;

Kubectl start_kubectl(const client::ClusterAccess& access, std::vector<std::string> args) {
  args.insert(args.begin(), "kubectl");
  args.insert(args.end(), {"--kubeconfig=" + access.kubeconfig, "--context=" + access.context});
  return std::make_unique<ChildProcess>(std::move(args));
}

// Starts `kubectl proxy` and points `access` at it. The proxy gives the user's rights to anyone who
// connects, so it listens on a socket in a private directory, which is removed at once. Afterwards
// only our file descriptor reaches the socket, and no file is left behind.
Result<Kubectl> start_proxy(client::ClusterAccess& access, std::chrono::milliseconds timeout) {
  const DeferredEnd deferred_end;  // defers termination signals until the directory is removed
  std::error_code error;
  std::string folder = std::filesystem::temp_directory_path(error) / "tempo-admission-XXXXXX";
  if (error || ::mkdtemp(folder.data()) == nullptr)
    return failure("cannot create a directory for kubectl's socket; set TMPDIR to a writable one");
  const std::string file = folder + "/socket";
  Kubectl proxy = start_kubectl(
      access, {"proxy", "--append-server-path", "--accept-hosts=^kubectl$", "-u=" + file});
  const auto listening = proxy->read(timeout, '\n');
  access.socket_file = "/proc/self/fd/" + std::to_string(::open(file.c_str(), O_PATH | O_CLOEXEC));
  std::filesystem::remove_all(folder, error);
  access.url = "http://kubectl";  // the name is for messages, and is never looked up
  return listening ? Result<Kubectl>(std::move(proxy)) : tl::unexpected(listening.error());
}

// Returns the name of the context that kubectl would use, without contacting a server. A context
// without a server is an error, because the proxy would fall back to localhost:8080.
Result<std::string> find_context(const client::ClusterAccess& access,
                                 std::chrono::milliseconds timeout) {
  const char* const output = R"(-o=jsonpath={.current-context}{"\n"}{.clusters[*].cluster.server})";
  const auto printed_config =
      start_kubectl(access, {"config", "view", "--minify", output})->read(timeout);
  if (!printed_config) return failure("found no context (" + printed_config.error().message + ')');
  std::string name = printed_config->substr(0, printed_config->rfind('\n'));
  const bool has_server = printed_config->size() > name.size() + 1;
  if (name.empty() || !has_server) return failure("found no context");
  return name;
}

// Inside a pod, this program ignores KUBECONFIG and uses the pod's cluster. That may surprise
// users, because kubectl and Helm prefer KUBECONFIG.
void warn_if_kubeconfig_ignored() {
  if (const char* files = std::getenv("KUBECONFIG"); files != nullptr && *files != '\0')
    print_notes(
        {"using this pod's own cluster, because KUBECONFIG is not used in a pod; for "
         "another cluster, give --kubeconfig or --context"});
}

}  // namespace

Result<void> keep_piped_token(std::string& file) {
  if (std::error_code ignored; !std::filesystem::is_other(file, ignored)) return {};
  const auto token = client::read_token_file(file);
  if (!token) return tl::unexpected(token.error());
  const int copy = ::memfd_create("token", MFD_CLOEXEC);
  if (::write(copy, token->data(), token->size()) < 0)
    return failure(file + ": cannot keep the token in memory");
  file = "/proc/self/fd/" + std::to_string(copy);
  return {};
}

std::string collection_path(const check::StoredKind& kind, const std::string& namespace_name) {
  std::string path = (kind.group.empty() ? "/api/" : "/apis/") + kind.api_version() + '/';
  if (!namespace_name.empty())
    path += "namespaces/" + client::percent_encoded(namespace_name) + '/';
  return path + std::string(kind.resource);
}

std::string describe_list_failure(const check::StoredKind& kind,
                                  const Result<client::Response, client::Failure>& last_response,
                                  client::Deadline deadline) {
  std::string text = "cannot list " + std::string(kind.resource) + ": " +
                     (last_response ? client::describe_error_response(*last_response)
                                    : last_response.error().message);
  if (!last_response)
    return text + (client::Deadline::clock::now() < deadline ? "" : "; raise --timeout");
  if (last_response->status == 401)
    return text + "; log in again: the token is missing, expired or of another cluster";
  if (last_response->status != 403) return text;
  if (text.find("system:anonymous") != std::string::npos)
    return text + "; no credentials were sent, so give --kube-token-file or a --context";
  return text + "; grant the verb 'list' on them in the API group " + in_quotes(kind.group, '"') +
         (kind.kind == "ServiceMonitor" ? ", or give --skip-service-monitors" : "");
}

ShellCommand kubectl_command_for(const client::ClusterAccess& access) {
  ShellCommand command{"kubectl"};
  if (!access.kubeconfig.empty()) command.add_assignment("--kubeconfig", access.kubeconfig);
  if (!access.context.empty()) command.add_assignment("--context", access.context);
  return command;
}

Result<Kubectl> prepare_cluster_access(client::ClusterAccess& access,
                                       CurrentContextFallback current_context,
                                       std::chrono::milliseconds timeout) {
  const bool has_context_flags = !(access.kubeconfig + access.context).empty();
  const bool has_direct_flags = !(access.url + access.token_file + access.ca_file).empty();
  const bool is_in_pod = std::getenv("KUBERNETES_SERVICE_HOST") != nullptr;
  if (!has_context_flags && (has_direct_flags || is_in_pod)) {
    if (!has_direct_flags) warn_if_kubeconfig_ignored();
    return keep_piped_token(access.token_file).map([] { return Kubectl(); });
  }
  if (has_direct_flags)
    return failure("--context and --kubeconfig cannot be combined with the flags --kube-*");
  if (current_context == CurrentContextFallback::refused && access.context.empty())
    return failure("--apply does not write to the current context; give --context or --kube-url");
  const auto context = find_context(access, timeout);
  if (!context)
    return failure((has_context_flags ? "" : "not running in a pod, and ") +
                   context.error().message + "; give --kube-url, or a --context that has a server");
  access.context = *context;
  print_notes({"using the context '" + access.context + '\''});
  return start_proxy(access, timeout);
}

}  // namespace tempo_admission::app
