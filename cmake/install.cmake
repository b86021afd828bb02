# What `cmake --install` puts below the prefix: the program, its kubectl plugin, and the manual page and completions that it prints.
include(GNUInstallDirs)
install(TARGETS tempo-admission)
# kubectl runs a program of this name for `kubectl tempo-admission`.
file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/share)
file(CREATE_LINK tempo-admission ${PROJECT_BINARY_DIR}/share/kubectl-tempo_admission SYMBOLIC)
install(FILES ${PROJECT_BINARY_DIR}/share/kubectl-tempo_admission TYPE BIN)

# install_output(FILE ARGUMENT...): installs what the program prints for the arguments as FILE, below share/.
function(install_output file)
  cmake_path(GET file FILENAME name)
  cmake_path(GET file PARENT_PATH folder)
  set(written ${PROJECT_BINARY_DIR}/share/${name})
  list(JOIN ARGN " " arguments)
  # The file is removed afterwards, so that `sudo make install` leaves none of root's for the next user to overwrite.
  install(CODE "execute_process(COMMAND \"$<TARGET_FILE:tempo-admission>\" ${arguments}
                                OUTPUT_FILE \"${written}\" COMMAND_ERROR_IS_FATAL ANY)")
  install(FILES ${written} DESTINATION ${CMAKE_INSTALL_DATADIR}/${folder})
  install(CODE "file(REMOVE \"${written}\")")
endfunction()

if(NOT CMAKE_CROSSCOMPILING)
  install_output(man/man1/tempo-admission.1 man)
  install_output(bash-completion/completions/tempo-admission completion bash)
  install_output(zsh/site-functions/_tempo-admission completion zsh)
  install_output(fish/vendor_completions.d/tempo-admission.fish completion fish)
endif()
